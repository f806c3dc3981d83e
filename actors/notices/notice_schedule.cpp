#include "actors/notices/notice_schedule.hpp"

#include <utility>

namespace jindou::actors {

bool notice_schedule::add(chat_change x, clock::time_point now) {
  end_intervals(now);
  if (known_.size() >= most_ && !known_.contains(x))
    return false;
  const auto [where, is_new] = known_.insert_or_assign(std::move(x), true);
  if (is_new)
    due_.push_back(where);
  return true;
}

std::optional<chat_change> notice_schedule::take(clock::time_point now) {
  end_intervals(now);
  if (due_.empty())
    return std::nullopt;
  const auto next = due_.front();
  due_.pop_front();
  next->second = false;
  sent_.push_back({next, now + interval});
  return next->first;
}

std::optional<notice_schedule::clock::time_point>
notice_schedule::next_time() const {
  if (sent_.empty())
    return std::nullopt;
  return sent_.front().quiet_until;
}

void notice_schedule::end_intervals(clock::time_point now) {
  for (; !sent_.empty() && sent_.front().quiet_until <= now;
       sent_.pop_front()) {
    const auto change = sent_.front().change;
    if (change->second)
      due_.push_back(change);
    else
      known_.erase(change);
  }
}

} // namespace jindou::actors
