#include "actors/chat/conversations/api/inbox_marks_change.hpp"

#include "actors/chat/conversations/api/archived_chats.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// Returns the message that ends the archive mark, or 0.
waiting<result<message_seq>> end_of_archive(http_call& call,
                                            const command::settings_put& x) {
  using keyed::inbox_mark_row;
  auto query
    = keyed::query_rows(keyed::row_with<inbox_mark_row>(x.uid, x.channel));
  CO_TRY(found, co_await call.read(std::move(query)));
  std::vector<conversation_view> one{{x.channel}};
  for (const auto& row : keyed::rows_as<inbox_mark_row>(std::move(found)))
    one.front().archived_until = row.archived_until;
  CO_TRY(co_await skip_system_lines(call, x.uid, one));
  co_return one.front().archived_until;
}

/// Returns how many messages at the end the user has not seen. Deleted and
/// hidden ones do not count, because the user's device does not know them.
waiting<result<message_seq>>
count_unseen(http_call& call, const settings_request& x, message_seq last) {
  if (!x.seen || *x.seen >= last)
    co_return message_seq{0};
  CO_TRY(hidden, co_await hidden_up_to(call, x.put.channel));
  const std::vector<conversation_view> one{{x.put.channel}};
  CO_TRY(ends, co_await read_ends(call, one));
  const auto& end = ends.front();
  const auto seen = std::max(*x.seen, hidden);
  co_return end.last_at == 0 || end.newest() <= seen
    ? 0
    : last - std::min(seen, last);
}

} // namespace

waiting<result<std::optional<command::inbox_marks_put>>>
inbox_marks_change_of(http_call& call, const settings_request& x) {
  std::optional<command::inbox_marks_put> res;
  if (!x.archived && !x.unread && !x.put.mute)
    co_return res;
  // This read comes first, so that the next one covers all lines up to it.
  CO_TRY(view, co_await fetch_view(call, x.put.channel));
  auto archived = x.archived;
  if (!archived) {
    CO_TRY(end, co_await end_of_archive(call, x.put));
    if (end == 0 && !x.unread)
      co_return res;
    // The rule cannot know that only system lines have followed the mark.
    if (view.last_seq < end)
      archived = true;
  }
  CO_TRY(unseen, co_await count_unseen(call, x, view.last_seq));
  res = {x.put.uid, x.put.channel, view.last_seq, archived, x.unread, unseen};
  co_return res;
}

} // namespace jindou::actors::http
