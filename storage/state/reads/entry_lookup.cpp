#include "storage/state/reads/entry_lookup.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// The maximum number of log entries that one lookup locates. That is about 256
/// KiB of short messages, and takes 32 position blocks (index rows that locate
/// 64 entries each).
constexpr raft::log_index located_entries_max = 2'048;

unsigned place_in_block(raft::log_index index) {
  return static_cast<unsigned>((index - 1) % position_block::capacity);
}

result<void> locate_term_before(replica_store& of, entry_places& to) {
  auto index = to.first - 1;
  to.term_before = known_term(of.mark(), index);
  if (to.term_before != 0)
    return {};
  if (index == of.mark().keep_from)
    return error{fault::not_found, 0, 0, "no entry in front"};
  TRY(block, of.log_block_of(index));
  to.before = block.at(place_in_block(index));
  return {};
}

} // namespace

raft::term_t known_term(const cut_row& mark, raft::log_index index) {
  // Every log starts with index 1 in term 1, and that entry has no row.
  raft::term_t res = index == 1 ? 1 : 0;
  for (const auto& run : mark.terms)
    if (run.first <= index)
      res = run.term;
  return res;
}

result<entry_places> locate_entries(replica_store& of, raft::log_index first,
                                    raft::log_index last) {
  last = std::min(last, of.mark().applied);
  if (first < 2 || first <= of.mark().keep_from || first > last)
    return error{fault::not_found, 0, 0, "no such entry"};
  if (first == 2 && of.mark().apply_schema == state_by_copy)
    return error{fault::not_found, 0, 0, "the log does not rebuild the state"};
  last = std::min(last, first + located_entries_max - 1);
  entry_places res{of.group(), first};
  TRY(locate_term_before(of, res));
  res.positions.reserve(last - first + 1);
  for (auto index = first; index <= last;) {
    auto block = of.log_block_of(index);
    if (!block && index > first)
      // Return the entries found so far. The caller gets the error when it asks
      // for the remaining entries.
      break;
    TRY(block);
    for (auto i = place_in_block(index); i < block->size() && index <= last;
         ++i, ++index)
      res.positions.push_back(block->at(i));
  }
  return res;
}

} // namespace jindou::storage
