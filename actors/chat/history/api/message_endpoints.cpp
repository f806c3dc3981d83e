#include "actors/chat/history/api/message_endpoints.hpp"

#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/history/api/message_details.hpp"
#include "actors/chat/history/api/send_actions.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/streams/api/stream_calls.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/v3/history/read_checks.hpp"
#include "actors/http/api/v3/send_response.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
#include <functional>
#include <span>

namespace jindou::actors::http {

namespace {

/// Payload bytes of one answer of /channel/messagesync.
constexpr std::size_t history_bytes_max = 16 << 20;

/// What was found, and the request as far as it was served.
struct page_read {
  sync_request request;
  history found;
  shown_streams streams = {};
};

/// For a channel that was used, it echoes the range.
waiting<result<page_read>> read_no_messages(http_call& call,
                                            sync_request request) {
  auto view = co_await fetch_view(call, request.channel);
  if (!view)
    co_return view.error();
  history none;
  none.last_seq = view->last_seq;
  co_return page_read{std::move(request), std::move(none)};
}

waiting<result<page_read>> read_page(http_call& call, sync_request request) {
  request.peer_channel_id = call.shows_peer(request.peer_channel_id);
  request.with_deleted = call.shows_tombstones(request.with_deleted);
  request.ids = call.ids();
  request.limit = call.page_rows(request.limit);
  const auto hidden = co_await hidden_up_to(call, request.channel);
  if (!hidden)
    co_return hidden.error();
  request.hidden_to = *hidden;
  auto range = range_of(request);
  if (!range)
    co_return co_await read_no_messages(call, std::move(request));
  range->with_reaction_state = true;
  auto wanted = range->limit;
  // A client needs only acknowledged messages, so it need not wait in the
  // channel's queue.
  const auto reader = call.caller.is_user() ? read_applied : read_history;
  auto found = co_await read_what_fits(call, *range, reader);
  if (range->limit < wanted)
    request.limit = range->limit; // the answer says that there are more
  if (!found)
    co_return found.error();
  const auto lines
    = co_await hide_member_lines(call, request.channel, found->messages);
  if (!lines)
    co_return lines.error();
  found->missing.insert(found->missing.end(), lines->begin(), lines->end());
  std::ranges::sort(found->missing);
  auto details = details_of_page(*found, request.brief, request.snapshots);
  details.streams = shows_streams(call, request.asks_for_streams);
  auto streams = co_await prepare_messages(call, request.channel,
                                           found->messages, details);
  if (!streams)
    co_return streams.error();
  co_return page_read{std::move(request), *std::move(found),
                      *std::move(streams)};
}

std::string max_seq_json(const channel_view& x) {
  return json_object{}.number("message_seq", x.last_seq).end();
}

json_response sync_checked(http_call& call, sync_request request) {
  CO_TRY(check_as_v3(call, request));
  CO_TRY(json, co_await sync_messages(call, std::move(request)));
  co_return std::move(json);
}

json_response send_with_sender(http_call& call, send_request request) {
  if (request.lacks_sender
      && !has_rule(*call.options.config, dialect_rule::system_sends_to_persons))
    co_return invalid_request(
      "a one-to-one message needs from_uid, because no chat list has the chat "
      "with the system account. Send it from an account of your own");
  // Only a program for jindou sends `once`, and it expects an error.
  if (!request.once
      && has_rule(*call.options.config, dialect_rule::send_has_v3_response))
    co_return co_await send_with_reason(call, std::move(request));
  co_return co_await send_message(call, std::move(request));
}

} // namespace

waiting<result<std::string>> sync_messages(http_call& call,
                                           sync_request request) {
  auto x = co_await read_page(call, std::move(request));
  if (!x)
    co_return x.error();
  const auto is_large = is_large_for_user(call, x->found.messages);
  std::function work{[page = *std::move(x)] {
    return history_json(page.request, page.found, history_bytes_max,
                        page.streams);
  }};
  co_return co_await render_by_size(call, is_large, std::move(work));
}

std::span<const route> message_routes() {
  static constexpr user_field history_fields[]{
    {"channel_id"},         {"channel_type"},  {"start_message_seq"},
    {"end_message_seq"},    {"limit", 100},    {"pull_mode"},
    {"event_summary_mode"}, {"reactions_max"},
  };
  static constexpr route rows[]{
    route::write("/message/send", steps<parse_send, send_with_sender>)
      .with(&route::errors, error_form::hinted),
    route::write("/message/sendbatch", steps<parse_send_batch, send_to_each>),
    route::read("/channel/messagesync", steps<parse_sync, sync_checked>)
      .with_epoch()
      .with_reader()
      .for_users(policy::action::watch, history_fields),
    route::get("/channel/max_message_seq",
               steps<parse_max_seq, fetch_view, max_seq_json>)
      .with_reader(),
  };
  return rows;
}

} // namespace jindou::actors::http
