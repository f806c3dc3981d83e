#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/messages/message_search.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/store_calls.hpp"
#include "actors/http/api/streams/stream_calls.hpp"
#include "actors/http/api/streams/stream_json.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/id_generator.hpp"

#include <chrono>

// The endpoints for the stream events of messages. Every event, including a
// delta, goes through the log. All nodes therefore push the events in the same
// order and after their message, and no text is lost if a node fails.

namespace jindou::actors::http {

namespace {

/// For this long after a message is sent, v2 rejects events that use its
/// `client_msg_no` in a different channel.
constexpr std::chrono::minutes number_tied_for{10};

bool is_recent(message_id id) {
  using namespace std::chrono;
  sys_time<milliseconds> made{milliseconds{id_generator::milliseconds_of(id)}};
  return system_clock::now() - made < number_tied_for;
}

channel_key channel_meant(const command::event_put& x,
                          std::string_view else_from) {
  return stored_channel(x.channel, x.from_uid.empty() ? else_from : x.from_uid,
                        channel_use::send);
}

/// Finds the message that an event belongs to. An event without a message is
/// attributed to the system account.
/// Errors: `not_found` if the `client_msg_no` belongs to a recent message in a
/// different channel.
waiting<result<stream_origin>> origin_of(http_call& call,
                                         const command::event_put& x) {
  auto kept = co_await read_origin(call, x.client_msg_no);
  if (!kept)
    co_return kept;
  auto meant = channel_meant(x, kept->from_uid);
  if (meant.type == kept->channel.type
      && meant.id == without_command_suffix(kept->channel.id))
    co_return kept;
  stream_origin out;
  out.from_uid = well_known::system_uid;
  out.channel = channel_meant(x, out.from_uid);
  if (kept->id == 0)
    co_return out;
  wanted_messages same_number;
  same_number.channel = out.channel;
  same_number.client_msg_nos.push_back(x.client_msg_no);
  auto found = co_await find_messages(call, same_number);
  if (!found)
    co_return found.error();
  if (!found->empty()) {
    out.from_uid = found->front().body.from_uid;
    out.id = found->front().body.message_id;
  } else if (is_recent(kept->id)) {
    co_return errc::not_found;
  }
  co_return out;
}

bad_request event_refusal(const http_call& call, errc e) {
  switch (e) {
  case errc::not_found:
    return {"message event channel mismatch"};
  case errc::not_allowed:
    return {"stream closed"};
  case errc::too_large:
    return {"a message holds at most 256 event keys and 2 MiB of content"};
  default:
    return refusal_of(e, call.options.node);
  }
}

waiting<result<std::string, bad_request>> put_event(http_call& call,
                                                    command::event_put x) {
  auto origin = co_await origin_of(call, x);
  if (!origin)
    co_return event_refusal(call, origin.error());
  x.channel = origin->channel;
  if (x.from_uid.empty())
    x.from_uid = origin->from_uid;
  if (x.message_id == 0)
    x.message_id = origin->id;
  co_await announce_event(call, x.channel, x.from_uid);
  proposal_list one;
  one.add(x.channel, x);
  auto done = co_await propose_all(call, std::move(one));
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
  fetch_streams question{request.channel, {request.client_msg_no}, {}};
  auto found = co_await ask_store(call, std::move(question));
  if (!found)
    co_return found.error();
  co_return event_sync_json(request, std::move(found->front()));
}

} // namespace

std::span<const route> event_routes() {
  static constexpr route rows[]{
    {"POST", "/message/event", steps<parse_event, put_event, ok_with>},
    {"POST", "/message/eventsync",
     steps<parse_event_sync, sync_events, ok_with>},
  };
  return rows;
}

} // namespace jindou::actors::http
