#include "actors/chat/streams/api/event_requests.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/v3/left_out_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace jindou::actors::http {

namespace {

/// These limits keep an event within the maximum size of a log command. A
/// command holds a payload up to three times: as received, as a snapshot and as
/// text. It holds an imported snapshot up to twice.
constexpr std::size_t event_payload_bytes_max = 320 << 10;
constexpr std::size_t imported_snapshot_bytes_max = 480 << 10;

/// The maximum number of bytes of an error text that are stored. Online
/// receivers get the full text.
constexpr std::size_t error_bytes_kept = 16 << 10;

std::optional<std::string> text_member(std::string_view json,
                                       std::string_view name) {
  json_fields x{json, json_fields::on_conflict::take_last};
  auto found = x.text(name, json.size());
  return x.good() ? std::optional{std::move(found)} : std::nullopt;
}

/// If `json` has the form `{"kind":"text",...}`, copies its string member
/// `name` to `to.text` and returns true. Otherwise returns false.
bool take_text(std::string_view json, std::string_view name, stream_state& to) {
  auto text = text_member(json, name);
  if (!text || text_member(json, "kind") != "text")
    return false;
  auto bytes = as_bytes(*text);
  to.text.assign(bytes.begin(), bytes.end());
  return true;
}

void take_snapshot(std::string json, stream_state& to) {
  take_text(json, "text", to);
  to.snapshot = std::move(json);
}

/// Returns the `end_reason` of a payload, which may be a number or a string of
/// digits. Returns 0 if there is none.
std::uint8_t end_reason_in(std::string_view payload) {
  auto digits = json_member(payload, "end_reason");
  std::erase(digits, '"');
  return leading_number<std::uint8_t>(digits).value_or(0);
}

void take_payload(command::event_put& x) {
  auto& to = x.event;
  auto type = plain_event_type(to.event_type);
  x.effect = event_effect::record;
  if (type == "stream.delta") {
    auto adds = x.payload.empty() || take_text(x.payload, "delta", to);
    x.effect = adds ? event_effect::append : event_effect::replace;
    to.snapshot = adds ? "" : x.payload;
  } else if (type == "stream.snapshot") {
    take_snapshot(x.payload, to);
  } else if (type == "stream.close") {
    to.status = stream_status::closed;
    to.end_reason = end_reason_in(x.payload);
  } else if (type == "stream.error") {
    to.status = stream_status::error;
    to.error = text_member(x.payload, "error")
                 .value_or("")
                 .substr(0, error_bytes_kept);
  } else if (type == "stream.cancel") {
    to.status = stream_status::cancelled;
  } else if (type == "stream.finish") {
    to.status = stream_status::closed;
    to.key = finish_stream;
  }
  if (has_ended(to.status))
    take_snapshot(json_member(x.payload, "snapshot"), to);
}

/// Returns nothing if the field is missing or null.
std::optional<std::uint32_t> read_offset(json_fields& x) {
  auto offset = static_cast<std::uint32_t>(x.number("offset", 0, INT32_MAX));
  if (offset == 0 && x.json("offset", SIZE_MAX).empty())
    return std::nullopt;
  return offset;
}

command::event_put read_event(json_fields& x) {
  command::event_put out;
  out.channel = read_stored_channel(x);
  out.client_msg_no = needed_name(x, "client_msg_no");
  auto& to = out.event;
  to.key = x.name("event_key");
  if (is_blank(to.key))
    to.key = main_stream;
  to.event_id = x.name("event_id");
  to.event_type = x.name("event_type");
  to.visibility = x.name("visibility");
  to.occurred_at
    = static_cast<std::uint64_t>(x.number("occurred_at", 0, INT64_MAX));
  return out;
}

command::event_put read_imported_stream(json_fields& x) {
  auto out = read_event(x);
  out.effect = event_effect::restore;
  auto& to = out.event;
  auto status = std::ranges::find(stream_status_names, x.name("status"));
  x.refuse_if(status == stream_status_names.end(),
              "status must be open, closed, error or cancelled");
  to.status = static_cast<stream_status>(status - stream_status_names.begin());
  to.seq = static_cast<std::uint32_t>(x.number("msg_event_seq", 0, INT32_MAX));
  to.end_reason
    = static_cast<std::uint8_t>(x.number("end_reason", 0, UINT8_MAX));
  to.error = x.text("error", SIZE_MAX).substr(0, error_bytes_kept);
  auto given = x.text("snapshot", imported_snapshot_bytes_max);
  take_snapshot(compact_json(given), to);
  x.refuse_if(to.snapshot.empty() && !given.empty() && given != "null",
              "field snapshot must be a string that holds JSON");
  x.refuse_if(to.snapshot.size() > imported_snapshot_bytes_max,
              "field snapshot is too long");
  return out;
}

} // namespace

command::event_put parse_event(json_fields& x) {
  auto out = read_event(x);
  out.sent_id = out.channel.id;
  out.from_uid = x.name("from_uid");
  out.message_id = static_cast<message_id>(x.id("message_id"));
  out.payload = x.json("payload", event_payload_bytes_max);
  const auto& seen_by = out.event.visibility;
  x.refuse_if(is_blank(out.event.event_id), "event_id must not be empty");
  x.refuse_if(is_blank(out.event.event_type), "event_type must not be empty");
  x.refuse_if(!seen_by.empty() && seen_by != "public" && seen_by != "private"
                && seen_by != "restricted",
              "visibility must be public, private or restricted");
  need_no_left_out_field(x);
  need_plain_sender(x, out.channel.type, out.from_uid);
  take_payload(out);
  if (out.effect == event_effect::append)
    out.offset = read_offset(x);
  return out;
}

std::vector<command::event_put> parse_imported_streams(json_fields& x) {
  auto rows = import_rows(x, "events");
  std::vector<command::event_put> out;
  out.reserve(rows.size());
  for (auto& one : rows)
    out.push_back(read_imported_stream(one));
  return out;
}

std::string plain_event_type(std::string_view written) {
  return lower_case(trimmed(written));
}

std::string_view stream_event_fault(const stream_state& x) {
  constexpr std::array<std::string_view, 7> known{
    "stream.open",  "stream.delta",  "stream.snapshot", "stream.close",
    "stream.error", "stream.cancel", "stream.finish"};
  const auto type = plain_event_type(x.event_type);
  if (std::ranges::count(known, type) == 0)
    return "event_type must be stream.open, stream.delta, stream.snapshot, "
           "stream.close, stream.error, stream.cancel or stream.finish";
  if (x.key == finish_stream && type != "stream.finish")
    return "only stream.finish can have the event_key __finish__";
  return {};
}

void make_idempotent(command::event_put& x) {
  x.is_idempotent = true;
  x.event.event_type = plain_event_type(x.event.event_type);
  if (x.event.visibility.empty())
    x.event.visibility = "public";
  if (x.event.key == finish_stream)
    x.event.end_reason = end_reason_in(x.payload);
}

event_sync_request parse_event_sync(json_fields& x) {
  constexpr std::size_t limit_unless_given = 200;
  event_sync_request out;
  auto from_uid = x.name("from_uid");
  auto sender
    = from_uid.empty() ? well_known::system_uid : std::string_view{from_uid};
  out.channel
    = stored_channel(read_stored_channel(x), sender, channel_use::send);
  if (split_channel_id(out.channel.id))
    out.channel = stored_channel(out.channel, from_uid, channel_use::read);
  out.client_msg_no = needed_name(x, "client_msg_no");
  out.key = x.name("event_key");
  out.after
    = static_cast<std::uint64_t>(x.number("from_msg_event_seq", 0, INT64_MAX));
  auto limit = x.number("limit", INT64_MIN, INT64_MAX);
  out.limit = limit > 0 ? static_cast<std::size_t>(limit) : limit_unless_given;
  out.from_uid = std::move(from_uid);
  out.with_private = x.flag("include_private");
  return out;
}

} // namespace jindou::actors::http
