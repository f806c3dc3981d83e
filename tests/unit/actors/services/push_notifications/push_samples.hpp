#pragma once

#include "actors/chat/push/service/push_work.hpp"
#include "messages/chat/streams/message_event.hpp"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

inline const channel_key pushed_group{channel_type::group, "team"};

/// Returns the message `seq` of the group, which was sent at the time `seq`.
inline actors::device_push::waiting_push
waiting_message(message_seq seq, std::string from = "ann",
                std::int64_t due_ms = 0) {
  using actors::device_push::push_message;
  return {std::make_shared<push_message>(
            push_message{pushed_group, seq, 100 + seq, std::move(from),
                         static_cast<std::int64_t>(seq)}),
          nullptr, due_ms, seq};
}

/// Returns `x` after `change` was applied to a copy of its message.
inline actors::device_push::waiting_push
with_message(actors::device_push::waiting_push x, const auto& change) {
  auto changed = *x.message;
  change(changed);
  x.message = std::make_shared<decltype(changed)>(changed);
  return x;
}

inline actors::device_push::waiting_push waiting_mention(message_seq seq) {
  auto res = waiting_message(seq);
  res.mentioned = true;
  return res;
}

inline actors::device_push::waiting_push waiting_reaction(message_seq seq) {
  auto res = with_message(waiting_message(seq, "cem"),
                          [](auto& x) { x.is_reaction = true; });
  res.first_seq = 0;
  return res;
}

/// Returns the streams of a message that has only the main one.
inline std::vector<stream_state> one_stream(stream_status status,
                                            const std::string& text) {
  stream_state x;
  x.key = main_stream;
  x.status = status;
  x.snapshot = R"({"text":")" + text + "\"}";
  return {x};
}

/// Returns the ranges of messages, such as "1 2-4".
inline std::string
pushed_ranges(const std::vector<actors::device_push::waiting_push>& all) {
  std::string res;
  for (const auto& x : all) {
    res += res.empty() ? "" : " ";
    if (x.message->is_reaction)
      res += 'r';
    else if (x.first_seq != x.message->seq)
      res += std::to_string(x.first_seq) + '-';
    res += std::to_string(x.message->seq);
  }
  return res;
}

} // namespace jindou::test
