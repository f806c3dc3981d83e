#include "storage/snapshots/log_positions.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"

#include <algorithm>
#include <span>

namespace jindou::storage {

namespace {

constexpr std::uint64_t block_entries = position_block::capacity;

/// The cache takes at most 33 MiB, and then covers 4 million entries.
constexpr std::uint64_t cached_blocks_max = 1 << 16;

/// A replica with more corrupt blocks is not used as a source.
constexpr std::size_t rebuilt_blocks_max = 1'024;

} // namespace

log_positions::log_positions(connection& db, const cut_row& checkpoint)
    : db_(&db),
      stored_(db, "SELECT b FROM ix WHERE k = ?"),
      rep_(checkpoint.rep),
      applied_(checkpoint.applied),
      open_(checkpoint.log_block) {
  // nop
}

result<void> log_positions::load() {
  auto blocks = (applied_ + block_entries - 1) / block_entries;
  cache_.resize(std::min(blocks, cached_blocks_max));
  position last = 0;
  for (std::uint64_t no = 0; no < blocks; ++no) {
    auto found = block_at(no);
    if (!found && is_damage(found.error())) {
      TRY(rebuild(no, last));
      found = block_at(no);
    }
    TRY(found);
    firsts_.push_back((*found)->front());
    last = (**found)[entries_in(no) - 1];
  }
  return {};
}

void log_positions::shrink() {
  cache_ = std::vector<cached_block>(1);
}

std::size_t log_positions::entries_in(std::uint64_t no) const {
  return std::min(block_entries, applied_ - (no * block_entries));
}

result<position> log_positions::position_of(raft::log_index index) {
  TRY(found, block_at((index - 1) / block_entries));
  return (*found)[(index - 1) % block_entries];
}

result<raft::log_index> log_positions::index_at(position pos) {
  auto later = std::ranges::upper_bound(firsts_, pos);
  if (pos == 0 || later == firsts_.begin())
    return raft::log_index{0};
  auto no = static_cast<std::uint64_t>(later - firsts_.begin()) - 1;
  TRY(found, block_at(no));
  auto used = std::span{*found}.first(entries_in(no));
  auto count = std::ranges::upper_bound(used, pos) - used.begin();
  return (no * block_entries) + static_cast<std::uint64_t>(count);
}

result<const log_positions::block*> log_positions::block_at(std::uint64_t no) {
  auto& slot = cache_[no % cache_.size()];
  if (slot.no != no) {
    TRY(found, read_block(no));
    slot = {no, found};
  }
  return &slot.positions;
}

result<log_positions::block> log_positions::read_block(std::uint64_t no) {
  if (auto i = rebuilt_.find(no); i != rebuilt_.end())
    return i->second;
  byte_span bytes = open_;
  if (entries_in(no) == block_entries) {
    TRY(there, stored_.bind(log_ix_key(rep_, no)).step());
    bytes = there ? stored_.blob(0) : byte_span{};
  } else if (open_.empty()) {
    return block{}; // The replica has had no state checkpoint yet.
  }
  auto found = position_block::decode(bytes);
  stored_.reset();
  if (!found || found->size() != entries_in(no))
    return damaged("position block of the log");
  return found->positions();
}

/// Finds the entries of the block `no`, whose rows follow the position `after`.
/// An entry without a valid row gets the position after its predecessor, which
/// keeps the positions in order.
result<void> log_positions::rebuild(std::uint64_t no, position after) {
  if (rebuilt_.size() == rebuilt_blocks_max)
    return damaged("too many position blocks of the log");
  block res{};
  auto before = no * block_entries;
  statement rows{*db_, "SELECT pos, rec FROM log WHERE pos > ? ORDER BY pos"};
  rows.bind(after);
  for (;;) {
    TRY(more, rows.step());
    if (!more)
      break;
    auto head = record::read(rows.blob(1));
    if (!head || head->rep != rep_ || head->index <= before)
      continue;
    if (head->index > before + entries_in(no))
      break;
    res[head->index - before - 1] = static_cast<position>(rows.integer(0));
  }
  for (auto& pos : res)
    after = pos = pos == 0 ? after + 1 : pos;
  rebuilt_.emplace(no, res);
  return {};
}

} // namespace jindou::storage
