#include "storage/state/checkpoints/journal_compaction.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "storage/schema/columns.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

void journal_compaction::await(cached_channel& x) {
  if (x.awaits_fold)
    return;
  x.awaits_fold = true;
  awaiting_.push_back(x.row.chan_no);
  cache_.used(x);
}

std::size_t journal_compaction::steps_left() const {
  auto chans = compaction_.active ? compaction_.chans.size() - compaction_.next
                                  : awaiting_.size();
  return (chans + left_.full_blocks + left_.senders) / compaction_rows_max + 1;
}

void journal_compaction::begin(std::uint64_t cut_no) {
  JINDOU_ASSERT(!compaction_.active);
  compaction_ = {};
  compaction_.active = true;
  compaction_.to_checkpoint = cut_no;
  compaction_.bytes = left_.journal_bytes;
  compaction_.erases = std::exchange(left_.has_dropped_sender, false);
  compaction_.chans = std::move(awaiting_);
  awaiting_.clear();
  std::ranges::sort(compaction_.chans);
}

state_change journal_compaction::next_step() {
  JINDOU_ASSERT(compaction_.active && !compaction_.under_way);
  state_change res;
  res.what = state_change::kind::fold;
  res.rep = rep_;
  compaction_.step.clear();
  while (compaction_.next < compaction_.chans.size()
         && compact_channel(compaction_.chans[compaction_.next], res))
    ++compaction_.next;
  JINDOU_MUTANT_POINT(
    "journal-too-early",
    res.ranges.push_back({table::journal, serial_key(rep_, 0),
                          serial_key(rep_, compaction_.to_checkpoint)}));
  if (compaction_.next == compaction_.chans.size()) {
    compaction_.last_step = true;
    res.erases = compaction_.erases;
    res.ranges.push_back({table::journal, serial_key(rep_, 0),
                          serial_key(rep_, compaction_.to_checkpoint)});
  }
  compaction_.under_way = true;
  return res;
}

/// Adds the rows of one channel as of the last cut, which is durable; newer
/// ones would be counted twice by the tail. False = the step is full and the
/// channel needs another one.
bool journal_compaction::compact_channel(chan_t chan_no, state_change& to) {
  auto* c = cache_.find(chan_no);
  JINDOU_ASSERT(c != nullptr && c->awaits_fold);
  auto cut_block = c->cut_seq / position_block::capacity;
  auto blocks = static_cast<std::size_t>(cut_block - c->first_full);
  auto senders = c->senders ? c->senders->open() : 0;
  auto space = compaction_rows_max - to.puts.size();
  // A channel's rows stay together unless they fill steps alone.
  if (blocks + senders + 1 > space && !to.puts.empty())
    return false;
  channel_part part;
  part.chan_no = chan_no;
  part.blocks = std::min(blocks, space);
  for (std::size_t i = 0; i < part.blocks; ++i) {
    auto no = static_cast<std::uint32_t>(c->first_full + i);
    to.puts.push_back(
      {table::ix, {ix_key(rep_, chan_no, no), c->full[i].encode()}});
  }
  if (part.blocks == blocks && compact_senders(*c, to)
      && to.puts.size() < compaction_rows_max) {
    part.head_seq = c->cut_seq;
    to.puts.push_back(
      {table::head, {chan_key(rep_, chan_no), head_at_checkpoint(*c)}});
  }
  compaction_.step.push_back(part);
  return part.head_seq.has_value();
}

/// Adds who has sent to a channel, as far as there is space. Returns whether
/// that was all.
bool journal_compaction::compact_senders(cached_channel& of,
                                         state_change& to) const {
  if (!of.senders)
    return true;
  auto key = chan_key(rep_, of.row.chan_no);
  auto write = [&](const std::string& uid, const last_sent& x) {
    if (x == dropped_sender)
      to.drops.push_back({table::sender, {key, uid}});
    else
      to.puts.push_back(put_of(x, key, uid));
  };
  return of.senders->compact(compaction_rows_max - to.puts.size(), write);
}

byte_vector journal_compaction::head_at_checkpoint(const cached_channel& x) {
  JINDOU_MUTANT_POINT("fold-too-new", return encode_head(x.head));
  auto block = x.cut_seq / position_block::capacity;
  auto n = static_cast<unsigned>(x.cut_seq % position_block::capacity);
  const auto& from
    = block == x.open_block_no() ? x.head.open : x.full[block - x.first_full];
  return encode_head({x.cut_seq, x.head.first_seq, from.first(n)});
}

void journal_compaction::done() {
  JINDOU_ASSERT(compaction_.active && compaction_.under_way);
  compaction_.under_way = false;
  for (auto& part : compaction_.step) {
    auto* c = cache_.find(part.chan_no);
    JINDOU_ASSERT(c != nullptr);
    auto end = c->full.begin() + static_cast<std::ptrdiff_t>(part.blocks);
    c->full.erase(c->full.begin(), end);
    left_.full_blocks -= part.blocks;
    c->first_full += static_cast<std::uint32_t>(part.blocks);
    senders_compacted(*c);
    if (!part.head_seq)
      continue;
    c->folded_seq = *part.head_seq;
    c->awaits_fold = false;
    if (c->cut_seq != c->folded_seq || (c->senders && c->senders->open() > 0))
      await(*c); // a cut came in between
    cache_.used(*c);
  }
  compaction_.step.clear();
  if (!compaction_.last_step)
    return;
  left_.journal_bytes -= compaction_.bytes;
  compaction_ = {};
}

void journal_compaction::senders_compacted(cached_channel& of) {
  if (!of.senders)
    return;
  left_.senders -= of.senders->size();
  of.senders->compacted();
  left_.senders += of.senders->size();
  if (of.senders->size() == 0)
    of.senders.reset();
}

} // namespace jindou::storage
