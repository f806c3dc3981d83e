#include "actors/basics/steady_ms.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/streams/api/event_proposal.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/streams/stream_commands.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <string>
#include <utility>

// The endpoint with which a user ends a streamed answer. A stop is a stream
// event, so the log decides its race with the events of the back end.

namespace jindou::actors::http {

namespace {

message_query parse_stream_stop(json_fields& x) {
  message_query res{read_channel_of_user(x)};
  x.refuse_if(is_command_channel(res.channel.id), "commands cannot be stopped");
  res.ids.push_back(static_cast<message_id>(x.id("message_id")));
  x.refuse_if(res.ids[0] == 0, "message_id must not be 0");
  return res;
}

bool is_stoppable_by(std::string_view payload, const std::string& uid) {
  json_fields fields{payload, json_fields::on_conflict::take_last};
  return std::ranges::count(fields.names("stoppable_by"), uid) != 0;
}

/// A user's own message can share the streams of another one. So only a list
/// that the back end has written counts.
std::optional<api_error> objection_to_stop(const http_call& call,
                                           const command::append_message& x) {
  if ((x.setting & wire::setting::stream) == 0)
    return not_allowed("the message is not streamed");
  if (call.caller.is_user()
      && (!x.is_from_back_end()
          || !is_stoppable_by(x.payload, call.caller.user().uid)))
    return not_allowed("the back end has not named the user in stoppable_by");
  return std::nullopt;
}

command::event_put stop_event_of(const channel_key& channel,
                                 const stored_message& x,
                                 std::string_view key) {
  auto res = command::event_for(channel, x.seq, x.body);
  res.event.key = key;
  res.event.status = stream_status::cancelled;
  res.event.event_id = stream_state::stop_event_id;
  res.event.event_type = "stream.cancel";
  return res;
}

/// Stops the stream that clients show, and returns its final status. A repeated
/// stop writes nothing to the log.
waiting<result<stream_status>> stop_shown_stream(http_call& call,
                                                 const channel_key& channel,
                                                 const stored_message& x) {
  fetch_streams query{
    channel, {std::string{x.body.client_msg_no}}, {}, {x.seq}};
  CO_TRY(streams, co_await call.read(std::move(query)));
  if (const auto* ended = result_among(streams.front()))
    co_return std::max(ended->status, stream_status::closed);
  const auto* shown = shown_among(streams.front());
  const auto event
    = stop_event_of(channel, x, shown != nullptr ? shown->key : main_stream);
  CO_TRY(done, co_await propose_event(call, event, steady_us()));
  if (!done.front().duplicate)
    call.options.counters->add(counter::streams_stopped);
  co_return done.front().stream;
}

struct found_stream {
  channel_key channel;
  stored_message message;
};

prepared<found_stream> find_stopped(http_call& call, message_query wanted) {
  if (is_foreign_chat(wanted.channel))
    co_return not_accessible();
  CO_TRY(found, co_await find_visible(call, wanted));
  if (found.empty())
    co_return message_error_of(errc::not_found);
  if (auto why = objection_to_stop(call, found.front().body))
    co_return *std::move(why);
  co_return found_stream{wanted.channel, found.front()};
}

json_response stop_stream(http_call& call, found_stream x) {
  CO_TRY(status, co_await stop_shown_stream(call, x.channel, x.message));
  co_return json_object{}.text("stream_status", name_of(status)).end();
}

} // namespace

std::span<const route> stop_routes() {
  static constexpr user_field fields[]{
    {"channel_id"}, {"channel_type"}, {"message_id"}};
  static constexpr route rows[]{
    route::write("/message/stop",
                 prepared_steps<parse_stream_stop, find_stopped, stop_stream>)
      .coded()
      .with_reader()
      .for_users(policy::action::stop_stream, fields)
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
