#include "actors/chat/conversations/due_alerts.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors {

waiting<result<void>> put_unread(node_call& call, channel_key group,
                                 std::vector<arriving_reader> all) {
  std::vector<history_range> ranges;
  ranges.reserve(all.size());
  for (const auto& x : all)
    ranges.push_back(deciding_range(x.uid, {group, x.read_to}, 0, 1));
  const auto found = co_await read_applied_all(call, ranges);
  proposal_list writes;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& [uid, read_to] = all[i];
    CO_TRY(found[i]);
    const auto& chat = *found[i];
    const auto owner = data_owner::user(uid);
    writes.add(owner, command::conversation_put{
                        uid, group, command::conversation_kind::chat, read_to,
                        0, command::conversation_put::mode::overwrite});
    command::inbox_marks_put marks{uid, group, chat.last_seq, false};
    if (chat.own_seq != 0 && reading_of({group, read_to}, chat).unread == 0)
      marks.unread = true;
    if (chat.last_seq != 0)
      writes.add(owner, marks);
  }
  co_return first_error(co_await call.propose_all(std::move(writes)));
}

waiting<result<void>> announce(node_call& call,
                               std::vector<keyed::due_alert_row> all) {
  if (all.empty())
    co_return result<void>{};
  command::announcements_put put{all.front().channel};
  std::vector<arriving_reader> readers;
  for (auto& x : all) {
    put.items.push_back({x.uid, x.position});
    readers.push_back({std::move(x.uid), x.read_to});
  }
  CO_TRY(co_await put_unread(call, put.channel, std::move(readers)));
  const auto done = co_await call.apply(data_owner::channel(put.channel), put);
  // An erasure has deleted the rows.
  if (!done && done.error() == errc::group_erasing)
    co_return result<void>{};
  CO_TRY(done);
  co_return result<void>{};
}

waiting<result<void>> announce_due_alerts(node_call& call, channel_key group) {
  using keyed::due_alert_row;
  constexpr auto most = command::announcements_put::items_max;
  for (std::string last;;) {
    CO_TRY(rows, co_await call.list(
                   keyed::rows_with<due_alert_row>(group).after(last), most));
    if (auto done = co_await announce(call, rows); !done || rows.size() < most)
      co_return done;
    last = rows.back().uid;
  }
}

} // namespace jindou::actors
