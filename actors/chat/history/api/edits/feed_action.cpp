#include "actors/chat/history/api/edits/edit_actions.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/threads/api/hidden_quotes.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/audience.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the `member_since` of the user's cursors.
/// Errors: `errc::not_subscribed` if the user may not read the feed.
waiting<result<std::uint64_t>> read_membership(http_call& call,
                                               const feed_request& request) {
  CO_TRY(view, co_await fetch_view(call, request.channel));
  if ((view.flags & command::channel_flags::disband) != 0)
    co_return errc::not_subscribed;
  if (may_read(request.channel, request.login_uid))
    co_return std::uint64_t{0};
  CO_TRY(next, co_await read_subscribers(call, request.channel,
                                         name_before(request.login_uid), 1));
  auto subscribed = !next.empty() && next.front().uid == request.login_uid;
  if (may_read(request.channel, request.login_uid, {.subscribed = subscribed}))
    co_return next.front().since;
  if (is_public_group(request.channel, view.flags)) {
    CO_TRY(
      co_await need_watch_access(call, request.login_uid, request.channel));
    co_return result<std::uint64_t>{std::uint64_t{0}};
  }
  if ((view.flags & command::channel_flags::observed) == 0)
    co_return errc::not_subscribed;
  fetch_reader_ranges query{request.login_uid, {request.channel}, true, {}};
  CO_TRY(observer, co_await call.read(std::move(query)));
  if (observer.front().access != errc::none)
    co_return observer.front().access;
  co_return observer.front().joined_at_ms;
}

/// Returns a cursor with the current conditions, and without a position.
waiting<result<feed_cursor>> read_conditions(http_call& call,
                                             const feed_request& request) {
  CO_TRY(epoch, co_await read_epoch(call));
  channel_key before{request.channel.type, name_before(request.channel.id)};
  CO_TRY(next, co_await read_conversations(call, request.login_uid,
                                           command::conversation_kind::chat,
                                           std::move(before), 1));
  CO_TRY(since, co_await read_membership(call, request));
  feed_cursor res{request.owner(), epoch, since};
  if (!next.empty() && next.front().channel == request.channel)
    res.deleted_to = next.front().deleted_at;
  co_return res;
}

expiry end_of_lifetimes(const http_call& call) {
  return {static_cast<std::uint64_t>(call.options.port->expiry_ms()),
          call.options.config->retention.expire_on};
}

} // namespace

json_response read_feed(http_call& call, feed_request request) {
  if (is_command_channel(request.channel.id))
    co_return not_updatable();
  auto now = co_await read_conditions(call, request);
  if (!now)
    co_return message_error_of(now.error());
  fetch_revisions question;
  question.channel = request.channel;
  if (request.cursor && request.cursor->continues_in(*now)) {
    question.after = request.cursor->change;
    question.limit = request.limit;
  }
  auto page = co_await call.read(std::move(question));
  if (!page)
    co_return message_error_of(page.error());
  const auto hidden = co_await hidden_up_to(call, request.channel);
  if (!hidden)
    co_return message_error_of(hidden.error());
  page->hidden_to = std::max(page->hidden_to, *hidden);
  for (auto& x : page->changes)
    hide_quotes(call, x.message, *hidden);
  co_return feed_json(request, *now, *page, end_of_lifetimes(call));
}

/// The read rule is checked last, so the page has nothing from after a removal.
json_response read_extras(http_call& call, extras_request request) {
  if (is_foreign_chat(request.channel))
    co_return not_accessible();
  if (is_command_channel(request.channel.id))
    co_return not_updatable();
  fetch_extras query{request.channel, request.after, request.limit, {}};
  CO_TRY(page, co_await call.read(std::move(query)));
  if (!request.login_uid.empty()) {
    CO_TRY(
      co_await need_watch_access(call, request.login_uid, request.channel));
  }
  CO_TRY(hidden, co_await hidden_up_to(call, request.channel));
  for (auto& x : page.extras)
    hide_quotes(call, x.message, hidden);
  co_return extras_json(page, hidden, end_of_lifetimes(call));
}

} // namespace jindou::actors::http
