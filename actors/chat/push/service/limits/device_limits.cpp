#include "actors/chat/push/service/limits/device_limits.hpp"

#include "messages/rate_limits.hpp"

#include <algorithm>

namespace jindou::actors::device_push {

namespace {

constexpr std::int64_t rate_window_ms
  = rate_limits::device_pushes.period.count();

} // namespace

bool device_limits::is_resting(const std::string& device,
                               std::int64_t now_ms) const {
  const auto found = index_.find(device);
  return found != index_.end() && now_ms < found->second->rest_ms;
}

std::int64_t device_limits::free_from(const std::string& device) const {
  const auto found = index_.find(device);
  if (found == index_.end())
    return 0;
  const auto& x = *found->second;
  if (x.attempts_ms.size() < rate_limits::device_pushes.amount)
    return x.pause_ms;
  return std::max(x.pause_ms, x.attempts_ms.front() + rate_window_ms);
}

void device_limits::note_attempt(const std::string& device,
                                 std::int64_t now_ms) {
  auto& all = touch(device).attempts_ms;
  std::erase_if(all, [=](auto x) { return x + rate_window_ms <= now_ms; });
  all.push_back(now_ms);
  forget_unlimited(now_ms);
}

/// An entry that still limits goes to the end, so that a long rest cannot keep
/// the others in memory. Each attempt adds at most one entry, and looks at two.
void device_limits::forget_unlimited(std::int64_t now_ms) {
  for (int i = 0; i < 2; ++i) {
    const auto& x = all_.front();
    if (!x.attempts_ms.empty()
        && x.attempts_ms.back() + rate_window_ms > now_ms)
      return;
    if (std::max(x.pause_ms, x.rest_ms) > now_ms) {
      all_.splice(all_.end(), all_, all_.begin());
    } else {
      index_.erase(x.device);
      all_.pop_front();
    }
  }
}

void device_limits::pause_until(const std::string& device,
                                std::int64_t until_ms) {
  touch(device).pause_ms = until_ms;
}

void device_limits::rest_until(const std::string& device,
                               std::int64_t until_ms) {
  touch(device).rest_ms = until_ms;
}

device_limits::entry& device_limits::touch(const std::string& device) {
  if (const auto found = index_.find(device); found != index_.end()) {
    all_.splice(all_.end(), all_, found->second);
    return all_.back();
  }
  if (all_.size() == devices_max) {
    index_.erase(all_.front().device);
    all_.pop_front();
  }
  const auto added = all_.insert(all_.end(), entry{device});
  index_.emplace(added->device, added);
  return *added;
}

} // namespace jindou::actors::device_push
