#include "cluster/member/snapshots/copy_rate.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// The budget holds the bytes of at most this time. It covers two ticks of a
/// quiet node, which wakes only every 100 ms.
constexpr std::int64_t copy_burst_ms = 200;

/// Smaller chunks would cost more in transactions than they carry.
constexpr std::size_t copy_chunk_bytes_min = 4 << 10;

constexpr std::int64_t copy_period_ms = 1'000;

} // namespace

std::size_t copy_rate::take(std::size_t wanted, std::int64_t now) {
  if (limit_ == 0)
    return wanted;
  auto rate = static_cast<std::int64_t>(limit_);
  auto burst = std::max<std::int64_t>(rate * copy_burst_ms / 1'000, 1);
  auto earned = rate * std::min<std::int64_t>(now - filled_at_, 60'000) / 1'000;
  if (earned > 0) {
    budget_ = std::min(budget_ + earned, burst);
    filled_at_ = now;
  }
  if (budget_ <= 0)
    return 0;
  auto bytes = std::min(wanted, std::max(static_cast<std::size_t>(burst) / 2,
                                         copy_chunk_bytes_min));
  budget_ -= static_cast<std::int64_t>(bytes);
  return bytes;
}

void copy_rate::settle(std::size_t taken, std::size_t received,
                       std::int64_t now) {
  if (limit_ != 0)
    budget_
      += static_cast<std::int64_t>(taken) - static_cast<std::int64_t>(received);
  period_bytes_ += received;
  if (auto length = now - period_start_; length >= copy_period_ms) {
    last_rate_ = std::exchange(period_bytes_, 0) * 1'000
                 / static_cast<std::uint64_t>(length);
    period_start_ = now;
  }
}

std::uint64_t copy_rate::measured(std::int64_t now) const {
  return now - period_start_ < 5 * copy_period_ms ? last_rate_ : 0;
}

} // namespace jindou::cluster
