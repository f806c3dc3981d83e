#include "actors/chat/push/service/waiting_streams.hpp"

#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/streams/stream_result.hpp"

#include <algorithm>
#include <functional>

namespace jindou::actors::device_push {

namespace {

std::size_t stream_wait_bytes_of(const arrival& x) {
  const auto& message = *x.push.message;
  auto res = 768 + (2 * message.channel.id.size()) + message.from_uid.size()
             + message.streamed_as.size();
  for (const auto& uid : x.mentions)
    res += sizeof(std::string) + uid.size();
  return res;
}

/// Returns a number that each event changes.
std::size_t events_digest_of(std::span<const stream_state> streams) {
  const std::hash<std::string_view> hash;
  std::size_t res = 0;
  for (const auto& x : streams)
    res = (res * 31) + x.seq + hash(as_text(x.text)) + hash(x.snapshot);
  return res;
}

/// A bot can close a stream for its thoughts or tools before it opens the main
/// one.
bool has_final_text(std::span<const stream_state> streams) {
  const auto* res = result_among(streams);
  return (res != nullptr && res->key == main_stream)
         || search::is_finished(streams);
}

} // namespace

void waiting_streams::add(arrival x, push_time now) {
  std::pair key{x.push.message->channel, x.push.message->seq};
  // After a lost and regained leadership, the log has the message again.
  if (const auto old = all_.extract(key))
    bytes_ -= stream_wait_bytes_of(old.mapped().what);
  bytes_ += stream_wait_bytes_of(x);
  all_.emplace(std::move(key), entry{std::move(x), now});
  next_ms_ = 0;
}

void waiting_streams::on_change(const channel_key& channel) {
  for (auto i = all_.lower_bound({channel, 0});
       i != all_.end() && i->first.first == channel; ++i) {
    auto& x = i->second;
    x.due_ms = std::min(x.due_ms, x.looked_ms + hasty_look_ms);
    next_ms_ = std::min(next_ms_, x.due_ms);
  }
}

std::vector<waiting_streams::message_ptr>
waiting_streams::take_due(std::int64_t now_ms, std::size_t most) {
  std::vector<message_ptr> res;
  if (now_ms < next_ms_)
    return res;
  next_ms_ = INT64_MAX;
  for (auto& [key, x] : all_) {
    if (x.due_ms <= now_ms && res.size() < most) {
      res.push_back(x.what.push.message);
      x.looked_ms = now_ms;
      x.due_ms = now_ms + look_ms;
    }
    next_ms_ = std::min(next_ms_, x.due_ms);
  }
  return res;
}

std::optional<arrival>
waiting_streams::note(const push_message& x,
                      std::span<const stream_state> streams, push_time now) {
  const auto found = all_.find({x.channel, x.seq});
  if (found == all_.end())
    return std::nullopt;
  auto& to = found->second;
  if (const auto digest = events_digest_of(streams);
      std::exchange(to.digest, digest) != digest)
    to.changed = now;
  if (!has_final_text(streams)
      && now.steady_ms - to.changed.steady_ms < quiet_ms
      && now.wall_ms - x.sent_ms < push_age_ms_max)
    return std::nullopt;
  bytes_ -= stream_wait_bytes_of(to.what);
  auto ended = std::make_shared<push_message>(x);
  ended->sent_ms = now.wall_ms;
  auto res = std::move(to.what);
  res.push.message = std::move(ended);
  // The mark of a user who has seen the end can come before this look.
  res.push.marks_from_ms = to.changed.wall_ms - (2 * hasty_look_ms);
  all_.erase(found);
  return res;
}

} // namespace jindou::actors::device_push
