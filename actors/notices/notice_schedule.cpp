#include "actors/notices/notice_schedule.hpp"

#include <utility>

namespace jindou::actors {

bool notice_schedule::add(chat_change x, clock::time_point now) {
  end_intervals(now);
  if (known_.size() >= most_ && !known_.contains(x))
    return false;
  const auto [where, is_new]
    = known_.insert_or_assign(std::move(x), known_change{true, now});
  if (is_new && where->first.what == chat_change::kind::removal)
    quiet_.push_back({where, now + interval});
  else if (is_new)
    due_.push_back(where);
  return true;
}

std::optional<chat_change> notice_schedule::take(clock::time_point now) {
  end_intervals(now);
  if (due_.empty())
    return std::nullopt;
  const auto next = due_.front();
  due_.pop_front();
  next->second.needs_notice = false;
  quiet_.push_back({next, now + interval});
  return next->first;
}

std::optional<notice_schedule::clock::time_point>
notice_schedule::next_time() const {
  if (quiet_.empty())
    return std::nullopt;
  return quiet_.front().quiet_until;
}

void notice_schedule::end_intervals(clock::time_point now) {
  for (; !quiet_.empty() && quiet_.front().quiet_until <= now;
       quiet_.pop_front()) {
    const auto change = quiet_.front().change;
    if (!change->second.needs_notice)
      known_.erase(change);
    else if (awaits_members(change, now))
      quiet_.push_back({change, now + interval});
    else
      due_.push_back(change);
  }
}

bool notice_schedule::awaits_members(change_map::const_iterator x,
                                     clock::time_point now) const {
  using kind = chat_change::kind;
  if (x->first.what != kind::removal
      || now >= x->second.last_added + removal_wait_max)
    return false;
  const auto members = known_.find({kind::members, x->first.channel});
  return members != known_.end() && now < members->second.last_added + interval;
}

} // namespace jindou::actors
