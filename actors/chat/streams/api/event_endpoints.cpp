#include "actors/basics/steady_ms.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/streams/api/event_owner.hpp"
#include "actors/chat/streams/api/event_proposal.hpp"
#include "actors/chat/streams/api/stream_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"

#include <algorithm>

// The endpoints for the stream events of messages. Every event, including a
// delta, goes through the log. All nodes therefore push the events in the same
// order and after their message, and no text is lost if a node fails.

namespace jindou::actors::http {

namespace {

api_error event_refusal(const http_call& call, errc e) {
  switch (e) {
  case errc::not_found:
    return invalid_request("message not found");
  case errc::not_allowed:
    return invalid_request("stream closed");
  case errc::invalid_argument:
    return invalid_request("offset does not match the text of the stream");
  case errc::too_large:
    return invalid_request(
      "a message holds at most 256 event keys and 2 MiB of content");
  default:
    return error_of(e, call.options.node);
  }
}

/// Sets the id and the sequence number of the message of `x`. `newest` is the
/// newest message with its `client_msg_no`, and can be another sender's.
waiting<result<void>> name_message(http_call& call, command::event_put& x,
                                   const stream_origin& origin,
                                   const stream_owner& newest) {
  x.owner_seq = static_cast<std::uint32_t>(newest.seq);
  if (x.message_id == 0)
    x.message_id = origin.id;
  if (newest.seq == 0 || (x.message_id != 0 && x.message_id == newest.id))
    co_return result<void>{};
  stream_origin wanted{x.channel, x.from_uid};
  if (x.from_uid.empty() && origin.id != 0)
    wanted.from_uid = origin.from_uid;
  CO_TRY(found, co_await find_streamed(call, wanted, x.client_msg_no, newest));
  if (found.seq != 0)
    x.owner_seq = static_cast<std::uint32_t>(found.seq);
  if (x.message_id == 0)
    x.message_id = found.id;
  co_return result<void>{};
}

/// Completes `x` with the channel, sender, id and sequence number of its
/// message. Rejects the event if that message may have been removed, because
/// nothing would remove the event later.
waiting<result<void, api_error>> attach_event(http_call& call,
                                              command::event_put& x) {
  auto origin = co_await origin_of(call, x);
  if (!origin && origin.error() == errc::not_found)
    co_return invalid_request("message event channel mismatch");
  if (!origin)
    co_return event_refusal(call, origin.error());
  auto owner
    = co_await find_stream_owner(call, origin->channel, x.client_msg_no);
  if (!owner)
    co_return event_refusal(call, owner.error());
  // The origin of a removed message is gone, and so its chat is unknown.
  auto chat_unknown
    = origin->from_uid == well_known::system_uid && origin->id == 0
      && owner->seq == 0 && needs_origin(x)
      && plain_event_type(x.event.event_type).starts_with("stream.");
  if (owner->may_be_removed || chat_unknown)
    co_return event_refusal(call, errc::not_found);
  x.channel = origin->channel;
  if (const auto named = co_await name_message(call, x, *origin, *owner);
      !named)
    co_return event_refusal(call, named.error());
  if (x.from_uid.empty())
    x.from_uid = origin->from_uid;
  co_return result<void, api_error>{};
}

/// Completes `x` from its stored and streamed message.
/// Errors: `not_found` if no such message matches `x`.
waiting<result<void>> attach_to_stream(http_call& call, command::event_put& x) {
  CO_TRY(channel, co_await channel_of_event(call, x));
  CO_TRY(newest, co_await find_stream_owner(call, channel, x.client_msg_no));
  const stream_origin wanted{channel, x.from_uid, x.message_id};
  CO_TRY(found, co_await find_streamed(call, wanted, x.client_msg_no, newest));
  if (found.seq == 0)
    co_return errc::not_found;
  x.channel = channel;
  x.owner_seq = static_cast<std::uint32_t>(found.seq);
  x.message_id = found.id;
  x.from_uid = found.from_uid;
  co_return result<void>{};
}

/// Like `attach_event`, but for the rule `events_need_stream`.
waiting<result<void, api_error>> attach_stream_event(http_call& call,
                                                     command::event_put& x) {
  if (const auto fault = stream_event_fault(x.event); !fault.empty())
    co_return invalid_request(std::string{fault});
  const auto done = co_await attach_to_stream(call, x);
  if (!done && done.error() == errc::not_found)
    co_return invalid_request(
      "message not found. An event needs a stored message with the setting bit "
      "2 (stream), and with its client_msg_no, from_uid and message_id");
  if (!done)
    co_return event_refusal(call, done.error());
  co_return result<void, api_error>{};
}

struct event_request {
  command::event_put put;
  bool has_headers = false;
};

event_request parse_event_request(json_fields& x) {
  return {parse_event(x), std::ranges::count(x.filled_names(), "headers") != 0};
}

json_response put_event(http_call& call, event_request request) {
  const auto began_us = steady_us();
  const auto& config = *call.options.config;
  auto& x = request.put;
  const auto needs_stream = has_rule(config, dialect_rule::events_need_stream);
  if (needs_stream && request.has_headers)
    co_return invalid_request("the field headers is not supported");
  const auto attach = needs_stream ? attach_stream_event : attach_event;
  CO_TRY(co_await attach(call, x));
  if (call.is_upgraded()) {
    x.timeout_ms
      = static_cast<std::uint64_t>(whole_ms(config.channel.stream_timeout));
    if (has_rule(config, dialect_rule::events_are_idempotent))
      make_idempotent(x);
  }
  auto done = co_await propose_event(call, x, began_us);
  if (!done)
    co_return event_refusal(call, done.error());
  co_return json_object{}
    .text("client_msg_no", x.client_msg_no)
    .text("event_key", x.event.key)
    .text("event_id", x.event.event_id)
    .number("msg_event_seq", done->front().changed)
    .text("stream_status", name_of(done->front().stream))
    .text("channel_id", x.sent_id)
    .number("channel_type", x.channel.type)
    .text("from_uid", x.from_uid)
    .end();
}

waiting<result<std::string>> sync_events(http_call& call,
                                         const event_sync_request& request) {
  CO_TRY(owner, co_await find_stream_owner(call, request.channel,
                                           request.client_msg_no));
  CO_TRY(hidden, co_await hidden_up_to(call, request.channel));
  if (owner.may_be_removed || (hidden != 0 && owner.seq <= hidden))
    co_return event_sync_json(request, {});
  fetch_streams question{request.channel,
                         {request.client_msg_no},
                         {},
                         {owner.seq},
                         request.from_uid};
  // The sender could select the streams of a hidden message with that number.
  if (hidden != 0)
    question.event_sender.reset();
  CO_TRY(found, co_await call.read(std::move(question)));
  co_return event_sync_json(request, std::move(found.front()));
}

} // namespace

std::span<const route> event_routes() {
  static constexpr route rows[]{
    route::write("/message/event",
                 steps<parse_event_request, put_event, ok_with>),
    route::read("/message/eventsync",
                steps<parse_event_sync, sync_events, ok_with>)
      .with_reader(),
  };
  return rows;
}

} // namespace jindou::actors::http
