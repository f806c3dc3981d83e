#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/item_place.hpp"
#include "apps/move/json_values.hpp"

#include <cstddef>
#include <functional>
#include <iosfwd>

namespace jindou::moving {

/// The size of the largest item.
constexpr std::size_t item_bytes_max = 256 << 10;

using item_visitor = std::function<void(const json&, const item_place&)>;

/// Visits the items of a file, which has one object in each line or is one
/// array of them. An object is an item, or a channel of Stream's export, which
/// can have any size and gives many items. Numbers become strings, because an
/// id can be either. Other text is rejected in `faults`. Returns false if items
/// can be lost.
bool read_items(std::istream& file, import_tally& faults,
                const item_visitor& visit);

} // namespace jindou::moving
