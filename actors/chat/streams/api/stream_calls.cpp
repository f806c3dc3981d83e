#include "actors/chat/streams/api/stream_calls.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/streams/api/stream_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
#include <functional>
#include <set>

namespace jindou::actors::http {

namespace {

constexpr std::size_t shown_stream_bytes_max = 16 << 20;
constexpr std::size_t streamed_at_once = 128;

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
  for (const auto* x : left.first(std::min(streamed_at_once, left.size()))) {
    out.client_msg_nos.emplace_back(x->body.client_msg_no);
    out.seqs.push_back(x->seq);
  }
  return out;
}

void hide_private_streams(const http_call& call,
                          std::vector<stream_state>& streams) {
  if (call.caller.is_user())
    std::erase_if(streams, std::mem_fn(&stream_state::has_had_private_event));
}

void sort_streams(const http_call& call, std::vector<stream_state>& streams) {
  if (call.caller.is_manager()
      && has_rule(*call.options.config,
                  dialect_rule::streams_are_sorted_by_key))
    std::ranges::sort(streams, {}, &stream_state::key);
}

/// A client cannot see who has written a payload. So it would offer a Stop for
/// any `stoppable_by`, which only the back end may set.
void mark_not_stoppable(std::span<const stored_message* const> streamed,
                        shown_streams& to) {
  std::set<message_seq> marked; // A request can name a message twice.
  for (const auto* x : streamed)
    if (!x->body.is_from_back_end() && marked.insert(x->seq).second)
      add_shown_members(to, x->seq,
                        json_object{}.number("not_stoppable", 1).end());
}

} // namespace

bool shows_streams(const http_call& call, bool are_asked_for) {
  return are_asked_for || call.caller.is_user()
         || !has_rule(*call.options.config,
                      dialect_rule::streams_only_on_request);
}

waiting<result<shown_streams>>
read_streams(http_call& call, const channel_key& channel,
             std::span<const stored_message> messages, bool snapshots) {
  shown_streams out;
  auto detail = snapshots ? stream_detail::full : stream_detail::basic;
  auto streamed = streamed_among(messages);
  std::size_t bytes = 0;
  for (std::span left{streamed}; !left.empty();) {
    auto question = streams_question(channel, left);
    CO_TRY(found, co_await call.read(std::move(question)));
    for (auto& streams : found) {
      const auto& x = *left.front();
      left = left.subspan(1);
      hide_private_streams(call, streams);
      if (streams.empty())
        continue;
      sort_streams(call, streams);
      out[x.seq] = streams_json(x.body.client_msg_no, streams, detail);
      bytes += out[x.seq].size();
      if (bytes > shown_stream_bytes_max)
        detail = stream_detail::none;
    }
    if (bytes > limits::history_bytes_max)
      co_return errc::too_large;
  }
  if (call.caller.is_user())
    mark_not_stoppable(streamed, out);
  co_return out;
}

} // namespace jindou::actors::http
