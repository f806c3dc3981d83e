#include "storage/sqlite/btree_pages.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// The places in the header of a page.
constexpr std::size_t btree_row_count_at = 3;
constexpr std::size_t btree_first_row_at = 5;
constexpr std::size_t btree_last_child_at = 8;

bool is_interior_page(byte_span page) {
  return page[0] == std::byte{2} || page[0] == std::byte{5};
}

bool is_leaf_page(byte_span page) {
  return page[0] == std::byte{10} || page[0] == std::byte{13};
}

/// Returns 0, which is no page number, for a place outside a corrupt page.
std::uint32_t btree_number(byte_span page, std::size_t at, std::size_t bytes) {
  if (at + bytes > page.size())
    return 0;
  std::uint32_t res = 0;
  for (const auto x : page.subspan(at, bytes))
    res = res << 8 | std::to_integer<std::uint32_t>(x);
  return res;
}

/// Returns where the pointer to a row is, or would be.
std::size_t btree_pointer_at(byte_span page, std::size_t row) {
  return (is_leaf_page(page) ? 8 : 12) + (2 * row);
}

/// Each row of an interior page begins with the number of a child.
void add_child_pages(byte_span page, std::vector<page_number>& to) {
  to.push_back(btree_number(page, btree_last_child_at, 4));
  const auto rows = btree_number(page, btree_row_count_at, 2);
  for (std::size_t i = 0; i < rows; ++i)
    if (const auto at = btree_number(page, btree_pointer_at(page, i), 2))
      to.push_back(btree_number(page, at, 4));
}

} // namespace

void btree_paths::note(page_number number, byte_span page) {
  if (is_interior_page(page))
    noted_[number].assign(page.begin(), page.end());
  else
    noted_[number].clear();
}

std::unordered_set<page_number>
btree_paths::reached_from(std::vector<page_number> roots) const {
  std::unordered_set<page_number> res;
  while (!roots.empty()) {
    const auto next = roots.back();
    roots.pop_back();
    const auto i = noted_.find(next);
    if (i != noted_.end() && res.insert(next).second && !i->second.empty())
      add_child_pages(i->second, roots);
  }
  return res;
}

void clear_unused_bytes(std::span<std::byte> page) {
  if (!is_leaf_page(page) && !is_interior_page(page))
    return;
  const auto first
    = btree_pointer_at(page, btree_number(page, btree_row_count_at, 2));
  const std::size_t end = btree_number(page, btree_first_row_at, 2);
  if (first < end && end <= page.size())
    std::ranges::fill(page.subspan(first, end - first), std::byte{0});
}

} // namespace jindou::storage
