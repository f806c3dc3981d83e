#pragma once

#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <cstdint>
#include <ctime>

namespace jindou::actors {

/// The steady clock, and its value at the last tick of the kernel.
struct kernel_clock : std::chrono::steady_clock {
  /// It is never ahead of `now`, and takes a fraction of its time.
  static time_point last_tick() {
    timespec x{};
    ::clock_gettime(CLOCK_MONOTONIC_COARSE, &x);
    return time_point{std::chrono::seconds{x.tv_sec}
                      + std::chrono::nanoseconds{x.tv_nsec}};
  }
};

/// Counts and times handlers that run one after the other. Reading the clock
/// costs more than most handlers, so a busy node times only a sample of the
/// runs. In the others, it reads the clock only after a tick of the kernel.
/// That finds each `handler_metric::long_run`. Its time then includes the
/// earlier handlers that ended before the tick.
template <class Clock = kernel_clock>
class handler_timer {
public:
  using time_point = std::chrono::steady_clock::time_point;

  handler_timer(handler_metric& first, time_point now)
      : since_(now),
        weight_(first.weight_of_run(now.time_since_epoch().count())) {
    // nop
  }

  /// Records a handler that ends now. Returns its time, or 0 if it is short and
  /// not in the sample.
  std::chrono::nanoseconds count(handler_metric& to, std::uint64_t events,
                                 bool failed) {
    std::chrono::nanoseconds took{0};
    if (weight_ != 0 || Clock::last_tick() > since_)
      took = Clock::now() - since_;
    since_ += took;
    to.add_sampled(static_cast<std::uint64_t>(took.count()), events,
                   failed ? events : 0, weight_);
    return took;
  }

private:
  /// The last reading of the clock.
  time_point since_;
  std::uint32_t weight_;
};

} // namespace jindou::actors
