#include "messages/basics/try.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/reads/state_views.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <string>
#include <utility>
#include <vector>

// Reads a channel as its actor needs it.

namespace jindou::storage {

namespace {

result<void> add_lists_of_channel(state& of, const channel_row& row,
                                  channel_view& to) {
  std::vector<std::string>* lists[]
    = {&to.subscribers, &to.denied, &to.allowed};
  for (std::size_t i = 0; i < row.counts.size(); ++i) {
    if (row.counts[i] == 0)
      continue;
    TRY(uids,
        uids_on_list(of.rows(), row.chan_no, static_cast<command::list>(i)));
    *lists[i] = std::move(uids);
  }
  TRY(observers, observers_of(of, row));
  to.observers = std::move(observers);
  return {};
}

} // namespace

result<channel_view> view_of(const fetch_channel& what, state& of) {
  channel_view res;
  if (what.with_lists) {
    TRY(rows, cached_rows_of(what.channel, of));
    res.rows = std::move(rows);
  }
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return res;
  auto& row = found->row;
  res.flags = row.flags;
  res.chan_no = row.chan_no;
  res.last_seq = found->head.last_seq;
  res.list_version = row.list_version;
  if (!what.with_lists)
    return res;
  TRY(marked, has_roles(of, what.channel));
  res.has_roles = marked;
  TRY(slow, slow_seconds_of(of.rows(), what.channel, row.flags));
  res.slow_seconds = slow;
  TRY(add_lists_of_channel(of, row, res));
  return res;
}

} // namespace jindou::storage
