#include "apps/move/v2/old_messages.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/frame.hpp"

#include <nlohmann/json.hpp>

#include <chrono>

namespace jindou::moving {

namespace {

/// Returns the JSON fields that identify `channel` in a request on behalf of a
/// user. For a one-to-one chat, one uid goes into `channel_id` and the other
/// into the field that `who` names.
json asked_as_user(const channel_key& channel, const char* who) {
  auto res = json_of(channel);
  res[who] = "____mover";
  if (auto ends = split_channel_id(channel.id);
      ends && channel.type == channel_type::person) {
    res[who] = ends->first;
    res["channel_id"] = ends->second;
  }
  return res;
}

/// Adds details of the last event of each message stream to `rows`: its id,
/// type, visibility, time and sequence number. Only the v2 route
/// /message/eventsync returns these details. If that request fails, the import
/// report gets a note.
void add_last_events(worker& by, const channel_key& channel, json& rows) {
  auto question = asked_as_user(channel, "from_uid");
  question["client_msg_no"] = rows.front()["client_msg_no"];
  question["include_private"] = 1;
  question["limit"] = 2'000;
  auto found = by.old.post("/message/eventsync", question);
  if (!found)
    return by.log.note_about("ids and visibility of events are not known in {}",
                             name_of(channel));
  for (auto& event : field(field(*found, "data"), "events"))
    for (auto& row : rows)
      if (row["event_key"] == field(event, "event_key"))
        for (auto* name : {"event_id", "event_type", "visibility",
                           "occurred_at", "msg_event_seq"})
          row[name] = field(event, name);
}

bool has_stream_bit(const json& message) {
  return (number_in(message, "setting") & wire::setting::stream) != 0;
}

/// True if the message has its stream in the form of v2.2.1 to v2.2.3.
bool has_plain_stream(const json& message) {
  return !message.contains("event_meta")
         && (message.contains("stream_data") || message.contains("end"));
}

/// Copies the stream fields that /channel/messagesync has for `message`.
result<void, refusal> read_stream_fields(worker& by, const channel_key& channel,
                                         int stream_v2, json& message) {
  auto question = asked_as_user(channel, "login_uid");
  const auto seq = number_in(message, "message_seq");
  question.update({{"start_message_seq", seq},
                   {"end_message_seq", seq + 1},
                   {"limit", 1},
                   {"pull_mode", 1},
                   {"stream_v2", stream_v2}});
  const auto found = by.old.post("/channel/messagesync", question);
  if (!found && !found.error().no_such_route)
    return found.error();
  if (!found)
    return {};
  for (const auto& x : field(*found, "messages"))
    for (const auto* name :
         {"stream_data", "end", "end_reason", "error", "streams"})
      if (x.contains(name) && number_in(x, "message_seq") == seq)
        message[name] = x[name];
  return {};
}

const char* status_of_plain_stream(const json& message) {
  constexpr std::uint64_t failed = 2, cancelled = 3;
  if (number_in(message, "end") == 0)
    return "open";
  const auto reason = number_in(message, "end_reason");
  if (reason == failed)
    return "error";
  return reason == cancelled ? "cancelled" : "closed";
}

/// Returns the `event_meta` that v2.2.5 would have for a plain stream.
answer meta_of_plain_stream(const json& message) {
  const auto text = wire::base64_decode(text_in(message, "stream_data"));
  // `text_of` replaces bytes that are not UTF-8.
  if (!text || json::parse(text_of(*text)) != *text)
    return refusal{"stream_data is not text in UTF-8"};
  json event{{"event_key", "main"},
             {"status", status_of_plain_stream(message)},
             {"error", text_in(message, "error")},
             {"end_reason", number_in(message, "end_reason")},
             {"last_msg_event_seq", 1U}};
  if (!text->empty())
    event["snapshot"] = {{"kind", "text"}, {"text", *text}};
  return json{{"events", json::array({std::move(event)})},
              {"completed", number_in(message, "end") != 0},
              {"last_msg_event_seq", 1U}};
}

json rows_of_streams(const channel_key& channel, const json& message,
                     const json& meta) {
  auto rows = json::array();
  auto add = [&](const json& x, std::uint64_t seq) {
    auto& row = rows.emplace_back(json_of(channel));
    row["client_msg_no"] = text_in(message, "client_msg_no");
    for (auto* name : {"event_key", "status", "error"})
      row[name] = text_in(x, name);
    row["end_reason"] = number_in(x, "end_reason");
    row["msg_event_seq"] = seq;
    row["snapshot"] = field(x, "snapshot").dump();
  };
  for (auto& x : field(meta, "events"))
    add(x, number_in(x, "last_msg_event_seq"));
  if (field(meta, "completed") == true)
    add({{"event_key", "__finish__"}, {"status", "closed"}},
        number_in(meta, "last_msg_event_seq") + 1);
  return rows;
}

} // namespace

answer with_stream_fields(worker& by, const channel_key& channel,
                          json message) {
  const auto is_missing = [&message] {
    return !message.contains("event_meta") && !has_plain_stream(message);
  };
  if (has_stream_bit(message) && is_missing())
    TRY(read_stream_fields(by, channel, 1, message));
  if (!text_in(message, "stream_no").empty() && is_missing())
    TRY(read_stream_fields(by, channel, 0, message));
  return message;
}

json first_header(worker& by, const channel_key& channel, const json& message) {
  auto question = asked_as_user(channel, "login_uid");
  question["client_msg_nos"] = json::array({text_in(message, "client_msg_no")});
  if (auto found = by.old.post("/messages", question))
    // Several messages can have the same `client_msg_no`, so compare the ids.
    for (auto& x : field(*found, "messages"))
      if (field(x, "message_id") == field(message, "message_id"))
        return field(x, "header");
  return {};
}

/// True if the streamed message can still get more parts (events). A message
/// that is older than one hour counts as finished, because v2 drops an open
/// stream 10 minutes after its last event.
bool is_streaming(const json& message) {
  using namespace std::chrono;
  auto long_ago = system_clock::to_time_t(system_clock::now() - hours{1});
  const auto has_ended
    = has_plain_stream(message)
        ? number_in(message, "end") != 0
        : field(field(message, "event_meta"), "completed") == true;
  return has_stream_bit(message) && !has_ended
         && number_in(message, "timestamp")
              > static_cast<std::uint64_t>(long_ago);
}

answer streams_of(worker& by, const channel_key& channel, const json& message) {
  if (!field(message, "streams").empty())
    return refusal{"jindou cannot store the parts of /stream/open"};
  if (has_plain_stream(message)) {
    const auto meta = meta_of_plain_stream(message);
    return meta ? answer{rows_of_streams(channel, message, *meta)} : meta;
  }
  auto rows = rows_of_streams(channel, message, field(message, "event_meta"));
  if (!rows.empty())
    add_last_events(by, channel, rows);
  return rows;
}

} // namespace jindou::moving
