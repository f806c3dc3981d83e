#include "actors/chat/streams/api/stream_json.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/streams/stream_result.hpp"

#include <algorithm>
#include <functional>

namespace jindou::actors::http {

namespace {

void number_unless_zero(json_object& to, std::string_view name,
                        std::uint64_t x) {
  if (x != 0)
    to.number(name, x);
}

void add_error_of(const stream_state& x, json_object& to) {
  if (!x.error.empty())
    to.text("error", x.error);
}

std::string_view shown_status(const stream_state& x) {
  return name_of(std::max(x.status, stream_status::open));
}

std::string snapshot_json(const stream_state& x) {
  if (!x.snapshot.empty())
    return x.snapshot;
  return json_object{}.text("kind", "text").text("text", as_text(x.text)).end();
}

std::string stream_summary(const stream_state& x, stream_detail detail) {
  json_object out;
  out.text("event_key", x.key).text("status", shown_status(x));
  number_unless_zero(out, "last_msg_event_seq", x.seq);
  number_unless_zero(out, "text_offset", x.text_offset);
  if (detail == stream_detail::full && x.content_bytes() > 0)
    out.json("snapshot", snapshot_json(x));
  number_unless_zero(out, "end_reason", x.end_reason);
  if (detail != stream_detail::none)
    add_error_of(x, out);
  return out.end();
}

std::string event_meta_json(const std::vector<stream_state>& all,
                            stream_detail detail) {
  std::vector<std::string> shown;
  std::uint32_t last_seq = 0;
  std::size_t running = 0;
  for (const auto& x : all) {
    if (x.key == finish_stream)
      continue;
    shown.push_back(stream_summary(x, detail));
    last_seq = std::max(last_seq, x.seq);
    running += has_ended(x.status) ? 0U : 1U;
  }
  json_object out;
  out.json("has_events", "true")
    .json("completed", shown.size() < all.size() ? "true" : "false");
  number_unless_zero(out, "event_version", last_seq);
  number_unless_zero(out, "last_msg_event_seq", last_seq);
  number_unless_zero(out, "event_count", shown.size());
  number_unless_zero(out, "open_event_count", running);
  if (!shown.empty())
    out.array("events", shown, std::identity{});
  return out.end();
}

std::string last_event_json(const stream_state& x) {
  json_object bare;
  bare.number("end_reason", x.end_reason);
  add_error_of(x, bare);
  bare.text("status", shown_status(x));
  return json_object{}
    .text("event_id", x.event_id)
    .text("event_key", x.key)
    .text("event_type", plain_event_type(x.event_type))
    .number("msg_event_seq", x.seq)
    .number("occurred_at", x.occurred_at)
    .json("payload", x.content_bytes() > 0 ? snapshot_json(x) : bare.end())
    .text("visibility", x.last_visibility())
    .end();
}

} // namespace

std::string streams_json(std::string_view client_msg_no,
                         const std::vector<stream_state>& all,
                         stream_detail detail) {
  json_object out;
  auto x = std::ranges::find(all, main_stream, &stream_state::key);
  const auto* shown = result_among(all);
  if (x != all.end() ? has_ended(x->status)
                     : shown != nullptr && shown->has_one_end)
    out.number("end", 1);
  if (x != all.end()) {
    number_unless_zero(out, "end_reason", x->end_reason);
    add_error_of(*x, out);
    if (detail != stream_detail::none && x->content_bytes() > 0)
      out.base64("stream_data",
                 x->text.empty() ? x->snapshot : as_text(x->text));
  }
  json_object hint;
  hint.text("client_msg_no", client_msg_no).number("from_msg_event_seq", 0);
  return out.json("event_meta", event_meta_json(all, detail))
    .json("event_sync_hint", hint.end())
    .end();
}

std::string event_sync_json(const event_sync_request& request,
                            std::vector<stream_state> all) {
  std::erase_if(all, [&](const stream_state& x) {
    auto hidden = is_private(x.last_visibility());
    return x.seq <= request.after || (hidden && !request.with_private)
           || (!request.key.empty() && x.key != request.key);
  });
  std::ranges::sort(all, {}, &stream_state::seq);
  auto more = all.size() > request.limit;
  if (more)
    all.resize(request.limit);
  return json_object{}
    .text("client_msg_no", request.client_msg_no)
    .array("events", all, last_event_json)
    .text("filtered_by_event_key", request.key)
    .number("from_msg_event_seq", request.after)
    .number("more", more ? 1 : 0)
    .number("next_msg_event_seq", all.empty() ? request.after : all.back().seq)
    .end();
}

} // namespace jindou::actors::http
