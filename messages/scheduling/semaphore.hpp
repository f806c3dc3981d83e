#pragma once

#include <cerrno>
#include <chrono>
#include <semaphore.h>

namespace jindou::scheduling {

/// A POSIX semaphore. Sleeping and waking cost one system call each. A
/// condition variable needs a third one, and `std::binary_semaphore` spins.
class semaphore {
public:
  semaphore() {
    ::sem_init(&raw_, 0, 0);
  }

  semaphore(const semaphore&) = delete;

  ~semaphore() {
    ::sem_destroy(&raw_);
  }

  void post() {
    ::sem_post(&raw_);
  }

  void wait() {
    while (::sem_wait(&raw_) != 0 && errno == EINTR) {
      // A signal is no wake-up.
    }
  }

  /// Returns after a `post`, and at the latest at `time`.
  void wait_until(std::chrono::steady_clock::time_point time) {
    const std::chrono::nanoseconds since_boot = time.time_since_epoch();
    const timespec until{since_boot.count() / 1'000'000'000,
                         since_boot.count() % 1'000'000'000};
    while (::sem_clockwait(&raw_, CLOCK_MONOTONIC, &until) != 0
           && errno == EINTR) {
      // A signal is no wake-up.
    }
  }

private:
  sem_t raw_{};
};

} // namespace jindou::scheduling
