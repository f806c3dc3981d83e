#include "storage/repair/covered_log.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/history/retention/orphan_scan.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

covered_log::covered_log(connection db) : db_(std::move(db)), tables_(db_) {
  // nop
}

result<std::vector<covered_log::replica>> covered_log::replicas() {
  statement rows{db_, "SELECT grp, rep, applied, log_block FROM replica "
                      "JOIN cut USING(rep) WHERE state = 1 AND applied > 1"};
  std::vector<replica> res;
  TRY(rows.each([&] {
    if (auto open = position_block::decode(rows.blob(3)))
      res.push_back({static_cast<group_id>(rows.integer(0)),
                     static_cast<rep_t>(rows.integer(1)),
                     static_cast<raft::log_index>(rows.integer(2)),
                     *std::move(open)});
  }));
  return res;
}

/// Returns the row id at which the log entry `index` is stored. Returns 0 if
/// the log's index on disk does not list the entry or is corrupt there.
result<position> covered_log::position_of(const replica& in,
                                          raft::log_index index) {
  if (index == 0 || index > in.applied)
    return position{0};
  auto no = (index - 1) / position_block::capacity;
  auto i = static_cast<unsigned>((index - 1) % position_block::capacity);
  if (no == in.applied / position_block::capacity)
    return i < in.open.size() ? in.open.at(i) : 0;
  auto block = tables_.block(log_ix_key(in.rep, no));
  if (!block && !is_damage(block.error()))
    return block.error();
  return block && *block && (*block)->full() ? (*block)->at(i) : 0;
}

/// Returns the index of the replica's entry at `pos`, or 0 if that row belongs
/// to another log. Positions increase with the index, so a binary search works.
result<raft::log_index> covered_log::index_of(const replica& in, position pos) {
  for (raft::log_index low = 2, high = in.applied; low <= high;) {
    auto middle = low + (high - low) / 2;
    TRY(at, position_of(in, middle));
    if (at == pos && pos != 0)
      return middle;
    if (at < pos)
      low = middle + 1;
    else
      high = middle - 1;
  }
  return raft::log_index{0};
}

result<std::optional<own_entry>> covered_log::entry_at(position pos) {
  TRY(all, replicas());
  for (const auto& x : all) {
    TRY(index, index_of(x, pos));
    if (index != 0)
      return std::optional{own_entry{{x.group, index}, x.rep}};
  }
  return std::optional<own_entry>{};
}

result<bool> covered_log::is_whole(position pos, const own_entry& x) {
  TRY(row, tables_.record_at(pos));
  return is_entry(row, x.name) && record::peek(row).rep == x.rep;
}

result<bool> covered_log::is_released(position pos, byte_span rec) {
  const auto held = transaction::begin(db_, transaction::kind::read);
  TRY(held);
  return orphan_scan{db_, record::peek(rec).rep}.is_released(pos, rec);
}

result<byte_vector> covered_log::read(entry_name name) {
  TRY(all, replicas());
  auto in = std::ranges::find(all, name.group, &replica::group);
  if (in == all.end())
    return byte_vector{};
  TRY(pos, position_of(*in, name.index));
  auto row = tables_.record_at(pos);
  if (row && !is_entry(*row, name))
    row->clear();
  return row;
}

} // namespace jindou::storage
