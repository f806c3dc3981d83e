#pragma once

#include <cstdint>
#include <string>

namespace jindou::moving {

struct item_place {
  /// The line in which the item begins, counted from 1.
  std::uint64_t line = 1;
  /// The bytes before the item.
  std::uint64_t offset = 0;
  /// It begins the text of an error if the line has several items.
  std::string label = {};
  /// True if the item was made from Stream's export.
  bool is_exported = false;
};

} // namespace jindou::moving
