#include "actors/services/notices/notice_schedule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

void merge_receipt(raised_receipt x, std::vector<raised_receipt>& to) {
  const auto earlier = std::ranges::find_if(
    to, [&x](const auto& one) { return one.now.uid == x.now.uid; });
  if (earlier != to.end())
    earlier->now = std::move(x.now);
  else
    to.push_back(std::move(x));
}

} // namespace

bool notice_schedule::add(chat_change x, clock::time_point now) {
  end_intervals(now);
  auto raised = std::exchange(x.raised, {});
  const auto reactions_after = std::exchange(x.reactions_after, 0);
  if (known_.size() >= most_ && !known_.contains(x))
    return false;
  const auto [where, is_new] = known_.try_emplace(std::move(x));
  if (!std::exchange(where->second.needs_notice, true))
    where->second.reactions_after = reactions_after;
  where->second.last_added = now;
  for (auto& one : raised)
    merge_receipt(std::move(one), where->second.raised);
  if (is_new && where->first.what == chat_change::kind::removal)
    quiet_.emplace(now + interval, where);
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
  const auto is_receipt = next->first.what == chat_change::kind::receipts;
  quiet_.emplace(now + (is_receipt ? receipt_interval_ : interval), next);
  auto res = next->first;
  res.raised = std::exchange(next->second.raised, {});
  res.reactions_after = next->second.reactions_after;
  return res;
}

std::optional<notice_schedule::clock::time_point>
notice_schedule::next_time() const {
  if (quiet_.empty())
    return std::nullopt;
  return quiet_.begin()->first;
}

bool notice_schedule::has_postponed() const {
  return std::ranges::any_of(
    quiet_, [](const auto& x) { return x.second->second.needs_notice; });
}

void notice_schedule::end_intervals(clock::time_point now) {
  while (!quiet_.empty() && quiet_.begin()->first <= now) {
    const auto change = quiet_.begin()->second;
    quiet_.erase(quiet_.begin());
    if (!change->second.needs_notice)
      known_.erase(change);
    else if (awaits_members(change, now))
      quiet_.emplace(now + interval, change);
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
