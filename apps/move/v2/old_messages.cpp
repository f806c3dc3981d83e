#include "apps/move/v2/old_messages.hpp"

#include "messages/basics/channel_id.hpp"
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
    return by.log.note("ids and visibility of events are not known in "
                       + name_of(channel));
  for (auto& event : field(field(*found, "data"), "events"))
    for (auto& row : rows)
      if (row["event_key"] == field(event, "event_key"))
        for (auto* name : {"event_id", "event_type", "visibility",
                           "occurred_at", "msg_event_seq"})
          row[name] = field(event, name);
}

} // namespace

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
  return (number_in(message, "setting") & wire::setting::stream) != 0
         && field(field(message, "event_meta"), "completed") != true
         && number_in(message, "timestamp")
              > static_cast<std::uint64_t>(long_ago);
}

json streams_of(worker& by, const channel_key& channel, const json& message) {
  auto& meta = field(message, "event_meta");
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
  if (!rows.empty())
    add_last_events(by, channel, rows);
  return rows;
}

} // namespace jindou::moving
