#include "storage/state/rules/join_positions.hpp"

#include "messages/tables/join_row.hpp"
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

result<void> join_positions::before_reset() {
  using keyed::join_row;
  if (!on_)
    return {};
  const auto members = members_after(rows_, of_.row.chan_no,
                                     command::list::subscriber, "", SIZE_MAX);
  if (!members)
    return members.error();
  const auto kept = rows_.list(rows_with<join_row>(of_.row.key));
  if (!kept)
    return kept.error();
  // The previous reset has left the rows of those whom it removed.
  for (const auto& x : *kept)
    if (!std::ranges::binary_search(*members, x.uid, {}, &list_member::uid))
      remove(x.uid);
  for (const auto& x : *members)
    if (!std::ranges::binary_search(*kept, x.uid, {}, &join_row::uid))
      rows_.put(join_row{of_.row.key, x.uid, 0, x.since});
  return {};
}

result<void> join_positions::add(const command::members_add& by,
                                 const std::string& uid, std::uint64_t time) {
  if (!on_)
    return {};
  const auto in_reset = by.reset || by.reset_id != 0;
  if (in_reset || of_.head.last_seq == 0) {
    const auto known = rows_.has<keyed::join_row>(of_.row.key, uid);
    if (!known)
      return known.error();
    if (*known ? in_reset : of_.head.last_seq == 0)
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
