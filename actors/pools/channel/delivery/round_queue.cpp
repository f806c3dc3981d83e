#include "actors/pools/channel/delivery/round_queue.hpp"

#include "messages/limits.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

std::size_t round_queue::weight_of(const push_content& x) {
  constexpr std::size_t frame_bytes = 200; // The field names of JSON-RPC.
  std::size_t res = x.event ? frame_bytes + x.event->json.size() : 0;
  for (const auto& item : x.items)
    res += frame_bytes + item.stored.record.size();
  return res;
}

void round_queue::add(std::shared_ptr<const push_content> x) {
  // The event of an edit holds credit of the applier, for which other chats
  // would wait. A copy holds none.
  if (x->event && x->event->needs_opt_in) {
    auto copy = std::make_shared<push_content>(*x);
    copy->event = std::make_shared<const pushed_event>(*x->event);
    x = std::move(copy);
  }
  weight_ += weight_of(*x);
  waiting_.push_back(std::move(x));
  while (weight_ > weight_max && waiting_.size() > 1) {
    pop();
    skipped_ = true;
  }
}

watcher_round round_queue::take(std::size_t watchers, std::int64_t now_ms) {
  watcher_round res;
  res.first = first_;
  res.follows_skip = std::exchange(skipped_, false);
  while (!waiting_.empty() && res.weight < limits::push_bytes_max) {
    res.weight += weight_of(*waiting_.front());
    res.contents.push_back(pop());
  }
  const auto pause = std::min(static_cast<std::int64_t>(watchers)
                                * pause_per_watcher_us / 1'000,
                              pause_ms_max);
  // A chat that was quiet gets two rounds without a pause. So a periodic event
  // does not delay the message that follows it.
  due_ms_ = std::max(due_ms_ + pause, now_ms);
  return res;
}

std::shared_ptr<const push_content> round_queue::pop() {
  auto res = std::move(waiting_.front());
  waiting_.pop_front();
  weight_ -= weight_of(*res);
  ++first_;
  return res;
}

} // namespace jindou::actors
