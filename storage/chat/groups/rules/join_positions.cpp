#include "storage/chat/groups/rules/join_positions.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>

namespace jindou::storage {

join_positions::join_positions(state& in, const channel& of, command::list list)
    : rows_(in.rows()),
      of_(of),
      on_(list == command::list::subscriber
          && in.mark().feature_level >= third_feature_level) {
  // nop
}

result<void> join_positions::before_reset(const command::members_add& by) {
  if (!on_)
    return {};
  return by.reset_id == 0 ? keep_only(by.uids) : keep_all();
}

/// Its work does not depend on the length of the old list.
result<void> join_positions::keep_only(const std::vector<std::string>& uids) {
  using keyed::join_row;
  std::vector<join_row> kept;
  for (const auto& uid : uids) {
    TRY(old, rows_.find<member_row>(of_.row.chan_no, command::list::subscriber,
                                    uid));
    if (!old)
      continue;
    TRY(join, rows_.find<join_row>(of_.row.key, uid));
    kept.push_back(join.value_or(join_row{of_.row.key, uid, 0, old->since}));
  }
  clear();
  for (const auto& x : kept)
    rows_.put(x);
  return {};
}

result<void> join_positions::keep_all() {
  using keyed::join_row;
  TRY(members, members_after(rows_, of_.row.chan_no, command::list::subscriber,
                             "", SIZE_MAX));
  TRY(kept, rows_.list(rows_with<join_row>(of_.row.key)));
  // The previous reset has left the rows of those whom it removed.
  for (const auto& x : kept)
    if (!std::ranges::binary_search(members, x.uid, {}, &list_member::uid))
      remove(x.uid);
  for (const auto& x : members)
    if (!std::ranges::binary_search(kept, x.uid, {}, &join_row::uid))
      rows_.put(join_row{of_.row.key, x.uid, 0, x.since});
  return {};
}

result<void> join_positions::add(const command::members_add& by,
                                 const std::string& uid, std::uint64_t time) {
  if (!on_)
    return {};
  const auto in_reset = by.reset || by.reset_id != 0;
  if (in_reset || of_.head.last_seq == 0) {
    TRY(known, rows_.has<keyed::join_row>(of_.row.key, uid));
    if (known ? in_reset : of_.head.last_seq == 0)
      return {};
  }
  rows_.put(keyed::join_row{of_.row.key, uid, of_.head.last_seq, time});
  return {};
}

void join_positions::remove(const std::string& uid) {
  if (on_)
    rows_.drop<keyed::join_row>(of_.row.key, uid);
}

void join_positions::clear() {
  if (on_)
    rows_.drop<keyed::join_row>(of_.row.key);
}

} // namespace jindou::storage
