#pragma once

#include "messages/scheduling/busy_time.hpp"

#include <chrono>
#include <ctime>
#include <utility>

namespace jindou::scheduling {

/// Returns the processor time of the calling thread. It takes a system call.
inline std::chrono::microseconds thread_processor_time() {
  timespec x{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &x);
  return std::chrono::seconds{x.tv_sec}
         + std::chrono::microseconds{x.tv_nsec / 1'000};
}

/// Counts the processor time of one thread as its busy time. It is for an Asio
/// loop, which does not tell when it begins and ends a wait.
class processor_meter {
public:
  /// Shape: `to` may be null.
  explicit processor_meter(busy_time_ptr to) : to_(std::move(to)) {
    // nop
  }

  /// Adds the time since the last call. Only the measured thread may call it.
  void update() {
    if (!to_)
      return;
    const auto now = thread_processor_time();
    to_->add(now - std::exchange(counted_, now));
  }

private:
  busy_time_ptr to_;
  std::chrono::microseconds counted_{0};
};

} // namespace jindou::scheduling
