#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/json_values.hpp"

#include <cstdint>
#include <functional>
#include <iosfwd>

namespace jindou::moving {

/// The size of the largest item. Its payload then always fits into a message.
constexpr std::size_t item_bytes_max = 256 << 10;

struct item_place {
  /// The line in which the item begins, counted from 1.
  std::uint64_t line = 1;
  /// The bytes before the item.
  std::uint64_t offset = 0;
};

/// Visits the objects of a file, which has one in each line or is one array of
/// them. Numbers become strings, because an id can be either. Text that is no
/// such object is rejected in `faults`. Returns false if items can be lost.
bool read_items(std::istream& file, import_tally& faults,
                const std::function<void(const json&, item_place)>& visit);

} // namespace jindou::moving
