#pragma once

#include "messages/basics/bytes.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <vector>

/// The pages of SQLite's b-trees, as "B-tree Pages" in its file format
/// describes them.
namespace jindou::storage {

using page_number = std::uint32_t;

/// Tells the pages of b-trees from all others. The first byte of a page cannot
/// do that: an overflow page begins with a page number, which in a large file
/// can look like the kind of a b-tree page. So only a page counts to which a
/// root leads. Pure.
class btree_paths {
public:
  /// Remembers a page, and its newest content if it can have children.
  void note(page_number number, byte_span page);

  /// Returns the noted pages to which the roots lead through noted pages. The
  /// other children are left out, because there are thousands of them.
  std::unordered_set<page_number>
  reached_from(std::vector<page_number> roots) const;

private:
  /// The content is empty for a page without children.
  std::unordered_map<page_number, byte_vector> noted_;
};

/// Zeroes the unused bytes between the row pointers and the rows of a page.
/// Shape: it is a page of a b-tree.
void clear_unused_bytes(std::span<std::byte> page);

} // namespace jindou::storage
