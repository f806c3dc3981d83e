#include "actors/pools/channel/intake/slow_mode.hpp"

#include <algorithm>
#include <limits>

namespace jindou::actors {

slow_mode::verdict slow_mode::admit(const message& x, const rules& by,
                                    std::int64_t now_ms) {
  using kind = verdict::kind;
  if (const auto i = senders_.find(x.uid); i != senders_.end()) {
    const auto age_ms = now_ms - i->second.at_ms;
    if (x.digest != 0 && x.digest == i->second.digest
        && age_ms < std::max(by.pause_ms, retry_ms))
      return {kind::retry};
    if (age_ms < by.pause_ms)
      return {kind::too_soon, by.pause_ms - age_ms};
    if (const auto wait_ms = i->second.share.wait_ms(sender_share, now_ms);
        by.has_cap && wait_ms != 0)
      return {kind::over_cap, wait_ms};
  }
  if (by.has_cap)
    if (const auto wait_ms = cap_.wait_ms(public_cap, now_ms); wait_ms != 0)
      return {kind::over_cap, wait_ms};
  count(x, by, now_ms);
  return {kind::counted};
}

void slow_mode::count(const message& x, const rules& by, std::int64_t now_ms) {
  if (senders_.size() >= sweep_size_)
    forget_old(now_ms - std::max(by.pause_ms, retry_ms));
  last_ms_ = now_ms;
  auto& sender = senders_[std::string{x.uid}];
  sender.at_ms = now_ms;
  sender.digest = x.digest;
  if (by.has_cap) {
    cap_.charge(public_cap, 1, now_ms);
    sender.share.charge(sender_share, 1, now_ms);
  }
}

void slow_mode::take_back(const message& x) {
  constexpr auto long_ago_ms = std::numeric_limits<std::int64_t>::min() / 2;
  if (const auto i = senders_.find(x.uid);
      i != senders_.end() && i->second.digest == x.digest)
    i->second.at_ms = long_ago_ms;
}

std::int64_t slow_mode::wait_ms_of(std::string_view uid, const rules& by,
                                   std::int64_t now_ms) const {
  const auto i = senders_.find(uid);
  if (i == senders_.end())
    return 0;
  return std::max<std::int64_t>(0, i->second.at_ms + by.pause_ms - now_ms);
}

/// The table doubles between two sweeps, so each message pays little for them.
void slow_mode::forget_old(std::int64_t before_ms) {
  constexpr std::size_t unswept_senders = 64;
  std::erase_if(senders_,
                [=](const auto& x) { return x.second.at_ms <= before_ms; });
  if (senders_.size() >= senders_max)
    senders_.clear();
  sweep_size_ = (2 * senders_.size()) + unswept_senders;
}

} // namespace jindou::actors
