#include "storage/chat/history/retention/orphan_scan.hpp"

#include "messages/basics/try.hpp"
#include "storage/log/log_scan.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/overlays/keyed_overlay.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// The costs of reading a row and of checking a row of the replica, in the
/// eraser's unit of rewritten bytes. Reading is 16 times cheaper per byte.
constexpr std::size_t orphan_read_bytes = 16;
constexpr std::size_t orphan_check_bytes = 128;

} // namespace

result<std::size_t> orphan_scan::step(std::size_t bytes,
                                      std::vector<position>& out) {
  if (next_ == 0)
    if (auto started = start(); !started && !is_damage(started.error()))
      return started.error();
  return scan(bytes, out);
}

result<bool> orphan_scan::is_released(position pos, byte_span rec) {
  auto head = record::peek(rec);
  auto started = start();
  result<bool> res = false;
  if (!started)
    res = started.error();
  else if (head.index <= checkpoint_.keep_from)
    res = is_orphan(pos, head, rec);
  return !res && is_damage(res.error()) ? result<bool>{false} : res;
}

result<std::size_t> orphan_scan::scan(std::size_t bytes,
                                      std::vector<position>& out) {
  result<void> done;
  std::size_t cost = 0;
  auto trimmed = true;
  auto visit = [&](position pos, byte_span rec) {
    cost += orphan_read_bytes + (rec.size() / 16);
    auto head = record::read(rec);
    if (!head || head->rep != checkpoint_.rep || head->group != group_)
      return cost < bytes;
    cost += orphan_check_bytes;
    trimmed = head->index <= checkpoint_.keep_from;
    auto orphan = trimmed ? is_orphan(pos, *head, rec) : result<bool>{false};
    if (orphan && *orphan)
      out.push_back(pos);
    else if (!orphan && !is_damage(orphan.error()))
      done = orphan.error();
    return done && trimmed && cost < bytes;
  };
  TRY(next, scan_log_rows(db_, next_, last_, visit));
  TRY(done);
  next_ = trimmed ? next : last_ + 1;
  return cost;
}

/// Leaves the scan finished if the replica is out of service or corrupt.
result<void> orphan_scan::start() {
  next_ = 1;
  statement row{db_, "SELECT grp, applied, keep_from, log_block, "
                     "feature_level FROM replica JOIN cut USING(rep) "
                     "WHERE rep = ? AND state = 1"};
  TRY(there, row.bind(checkpoint_.rep).step());
  if (!there)
    return {};
  group_ = static_cast<group_id>(row.integer(0));
  checkpoint_.applied = static_cast<raft::log_index>(row.integer(1));
  checkpoint_.keep_from = static_cast<raft::log_index>(row.integer(2));
  checkpoint_.log_block = row.bytes(3);
  checkpoint_.feature_level = static_cast<std::uint32_t>(row.integer(4));
  TRY(read_journal());
  // Later rows are excluded, because a snapshot can reuse the replica's number.
  TRY(last, last_log_position(db_));
  last_ = last;
  return {};
}

result<void> orphan_scan::read_journal() {
  auto add = [this](const journal& found) {
    for (const auto& x : found.entries)
      uncompacted_.push_back(x.pos);
    return result<void>{};
  };
  auto done = tables_.each_journal(checkpoint_.rep,
                                   state_tables::if_corrupt::fail, add);
  std::ranges::sort(uncompacted_);
  return done;
}

result<bool> orphan_scan::is_orphan(position pos, const record::head& head,
                                    byte_span rec) {
  if (head.kind != record::kind::command
      || head.op
           != static_cast<std::uint8_t>(command::append_message::declared.code))
    return true;
  TRY(hint, hint_of(head.index));
  if (hint && *hint == 0)
    return true;
  TRY(revised, keyed_overlay{tables_.keyed(), checkpoint_}.revisions(
                 {.by = revision_range::order::entry,
                  .first = head.index,
                  .last = head.index}));
  if (!revised.empty())
    return result<bool>{true};
  auto x = command::decode_append(rec);
  if (!x || std::ranges::binary_search(uncompacted_, pos))
    return false;
  return is_unlisted({pos, hint.value_or(0)}, *x);
}

/// True if the row holds none of the remaining messages of its channel.
result<bool> orphan_scan::is_unlisted(logged_row row,
                                      const command::append_message& x) {
  TRY(found, x.chan_no != 0 ? tables_.channel(checkpoint_.rep, x.chan_no)
                            : tables_.channel(checkpoint_.rep, x.channel_type,
                                              x.channel_id));
  if (!found
      || (row.hint != 0 && found->removed_to == 0 && found->expired == 0))
    return false;
  TRY(head, tables_.head(checkpoint_.rep, found->chan_no));
  channel of{*std::move(found), head.value_or(channel_head{})};
  TRY(seq, seq_at(tables_, checkpoint_.rep, of, row));
  if (!seq || *seq == 0)
    return seq.has_value();
  keyed_overlay nodes{tables_.keyed(), checkpoint_};
  return expired_seqs{nodes, of.row}.contains(*seq);
}

/// Returns the `log_hint` of an entry, unless its position block is corrupt.
result<std::optional<std::uint16_t>>
orphan_scan::hint_of(raft::log_index index) {
  auto no = (index - 1) / position_block::capacity;
  auto i = static_cast<unsigned>((index - 1) % position_block::capacity);
  TRY(block, tables_.log_block(checkpoint_, no));
  if (i >= block.size())
    return std::optional<std::uint16_t>{};
  return std::optional{block.hint(i)};
}

} // namespace jindou::storage
