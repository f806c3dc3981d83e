#include "actors/http/api/streams/stream_calls.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/store_calls.hpp"
#include "actors/http/api/streams/stream_json.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

constexpr std::size_t shown_stream_bytes_max = 16 << 20;
constexpr std::size_t streamed_at_once = 128;

std::string origin_note(const std::string& client_msg_no) {
  return "stream/" + client_msg_no;
}

std::vector<const stored_message*>
streamed_among(std::span<const stored_message> messages) {
  std::vector<const stored_message*> out;
  for (const auto& x : messages)
    if ((x.body.setting & wire::setting::stream) != 0)
      out.push_back(&x);
  return out;
}

fetch_streams streams_question(const channel_key& channel,
                               std::span<const stored_message*> left) {
  fetch_streams out{channel, {}, {}};
  for (const auto* x : left.first(std::min(streamed_at_once, left.size())))
    out.client_msg_nos.emplace_back(x->body.client_msg_no);
  return out;
}

} // namespace

waiting<result<shown_streams>>
read_streams(http_call& call, const channel_key& channel,
             std::span<const stored_message> messages, bool snapshots) {
  shown_streams out;
  auto detail = snapshots ? stream_detail::full : stream_detail::basic;
  auto streamed = streamed_among(messages);
  std::size_t bytes = 0;
  for (std::span left{streamed}; !left.empty();) {
    auto question = streams_question(channel, left);
    auto found = co_await ask_store(call, std::move(question));
    if (!found)
      co_return found.error();
    for (const auto& streams : *found) {
      const auto& x = *left.front();
      left = left.subspan(1);
      if (streams.empty())
        continue;
      out[x.seq] = streams_json(x.body.client_msg_no, streams, detail);
      bytes += out[x.seq].size();
      if (bytes > shown_stream_bytes_max)
        detail = stream_detail::none;
    }
    if (bytes > limits::history_bytes_max)
      co_return errc::too_large;
  }
  co_return out;
}

waiting<result<void>> keep_origin(http_call& call,
                                  const std::string& client_msg_no,
                                  const stream_origin& x) {
  auto note = channel_json(x.channel);
  note.text("from_uid", x.from_uid).number("message_id", x.id);
  return keep_note(call, origin_note(client_msg_no), note.end());
}

waiting<result<stream_origin>> read_origin(http_call& call,
                                           const std::string& client_msg_no) {
  auto note = co_await read_note(call, origin_note(client_msg_no));
  if (!note)
    co_return note.error();
  json_fields x{*note};
  stream_origin out;
  out.channel = read_stored_channel(x);
  out.from_uid = x.name("from_uid");
  out.id = static_cast<message_id>(x.number("message_id", 0, INT64_MAX));
  co_return out;
}

} // namespace jindou::actors::http
