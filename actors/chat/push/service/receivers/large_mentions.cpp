#include "actors/chat/push/service/receivers/large_mentions.hpp"

#include "messages/rate_limits.hpp"

#include <algorithm>

namespace jindou::actors::device_push {

bool large_mentions::add(arrival x, std::int64_t now_ms) {
  constexpr auto limit = rate_limits::large_group_mentions;
  while (!recent_.empty()
         && recent_.front().first + limit.period.count() <= now_ms)
    recent_.pop_front();
  const auto& group = x.push.message->channel;
  const auto own = std::ranges::count_if(
    recent_, [&group](const auto& one) { return one.second == group; });
  if (std::cmp_greater_equal(own, limit.amount) || recent_.size() == hourly_max)
    return false;
  recent_.emplace_back(now_ms, group);
  // A new leader must not ring the first pages again.
  if (!keeps_holds_)
    x.push.hold = nullptr;
  waiting_.push_back({std::move(x)});
  return true;
}

bool large_mentions::add_post(arrival x) {
  const auto group = x.push.message->channel;
  x.push.hold = nullptr;
  if (const auto at = next_posts_.find(group); at != next_posts_.end()) {
    if (at->second)
      x.push.first_seq = at->second->push.first_seq;
    at->second = std::move(x);
    return true;
  }
  if (next_posts_.size() == posting_groups_max)
    return false;
  next_posts_.try_emplace(group);
  waiting_.push_back({.what = std::move(x), .is_post = true});
  return true;
}

void large_mentions::drop(const mention& x) {
  if (!x.is_post)
    return;
  if (auto next = next_posts_.extract(x.what.push.message->channel).mapped())
    add_post(*std::move(next));
}

std::optional<large_mentions::mention>
large_mentions::take_due(std::int64_t now_ms) {
  if (waiting_.empty() || now_ms < next_ms_)
    return std::nullopt;
  next_ms_ = now_ms + page_ms;
  auto res = std::move(waiting_.front());
  waiting_.pop_front();
  return res;
}

std::vector<std::string> large_mentions::pass(mention x,
                                              std::vector<list_member> page) {
  std::vector<std::string> res;
  for (const auto& one : page)
    if (one.uid != x.what.push.message->from_uid
        && std::ranges::count(x.what.mentions, one.uid) == 0)
      res.push_back(one.uid);
  if (page.size() == page_size) {
    x.after = std::move(page.back().uid);
    put_back(std::move(x));
  } else {
    drop(x);
  }
  return res;
}

} // namespace jindou::actors::device_push
