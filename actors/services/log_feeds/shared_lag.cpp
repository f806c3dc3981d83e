#include "actors/services/log_feeds/shared_lag.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

std::int64_t waited_ms_of(const shared_lag::item& x, std::int64_t now_ms) {
  return now_ms < x.forget_ms ? std::min(now_ms, x.ended_ms) - x.since_ms : 0;
}

bool share_a_user(const shared_lag::item& x, const shared_lag::item& y) {
  const auto is_in_y = [&y](const std::string& user) {
    return !user.empty() && (user == y.user || user == y.other_user);
  };
  return is_in_y(x.user) || is_in_y(x.other_user);
}

} // namespace

void shared_lag::add(item x, std::int64_t now_ms) {
  std::erase_if(all_,
                [now_ms](const item& y) { return y.forget_ms <= now_ms; });
  const auto same = std::ranges::find_if(all_, [&x](const item& y) {
    return x.user == y.user && x.other_user == y.other_user;
  });
  if (same != all_.end()) {
    // A series of failures is one wait.
    if (x.ended_ms == INT64_MAX) {
      x.since_ms = std::min(x.since_ms, same->since_ms);
      x.forget_ms = std::max(x.forget_ms, same->forget_ms);
    }
    *same = std::move(x);
    return;
  }
  const auto related = std::ranges::count_if(
    all_, [&x](const item& y) { return share_a_user(x, y); });
  if (std::cmp_greater_equal(related, per_user_max))
    return;
  all_.push_back(std::move(x));
  if (all_.size() > items_max)
    all_.erase(std::ranges::min_element(
      all_, {}, [now_ms](const item& y) { return waited_ms_of(y, now_ms); }));
}

void shared_lag::remove(std::string_view name) {
  std::erase_if(all_, [name](const item& x) { return x.name == name; });
}

void shared_lag::accept(std::int64_t sent_ms) {
  accepted_ms_ = std::max(accepted_ms_, sent_ms);
}

std::int64_t shared_lag::lag_ms(std::int64_t now_ms) const {
  if (all_.empty())
    return 0;
  // Only a user of the longest wait can make the result smaller.
  const auto& longest = *std::ranges::max_element(
    all_, {}, [now_ms](const item& x) { return waited_ms_of(x, now_ms); });
  return std::min(lag_without(longest.user, now_ms),
                  lag_without(longest.other_user, now_ms));
}

std::int64_t shared_lag::lag_without(std::string_view user,
                                     std::int64_t now_ms) const {
  std::int64_t res = 0;
  for (const auto& x : all_) {
    const auto is_own = x.since_ms < accepted_ms_
                          ? user == x.user || user == x.other_user
                          : user == x.user && !x.is_outage;
    if (user.empty() || !is_own)
      res = std::max(res, waited_ms_of(x, now_ms));
  }
  return res;
}

} // namespace jindou::actors::webhooks
