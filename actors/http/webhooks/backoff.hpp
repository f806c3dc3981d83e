#pragma once

#include <algorithm>
#include <cstdint>

namespace jindou::actors::webhooks {

/// A pause that doubles with each failure in a row, from 100 ms on. Pure.
class backoff {
public:
  /// A back end that is down is tried once a second, as by v2.
  static constexpr std::int64_t of_receiver_ms = 1'000;
  /// What it refuses while it takes others, less often.
  static constexpr std::int64_t of_report_ms = 5'000;

  void fail(std::int64_t now_ms, std::int64_t longest_ms) {
    until_ms_ = now_ms + std::min(longest_ms, std::int64_t{100} << failures_);
    failures_ = std::min(failures_ + 1, 20U);
  }

  bool over(std::int64_t now_ms) const {
    return now_ms >= until_ms_;
  }

  std::int64_t until_ms() const {
    return until_ms_;
  }

  /// Counts up to 20.
  unsigned failures() const {
    return failures_;
  }

private:
  std::int64_t until_ms_ = 0;
  unsigned failures_ = 0;
};

} // namespace jindou::actors::webhooks
