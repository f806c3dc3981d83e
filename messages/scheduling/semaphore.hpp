#pragma once

#include <cerrno>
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

  /// Returns after a `post`, after a signal, or at the latest after `ms`.
  void wait_for(long ms) {
    timespec until{};
    ::clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_nsec += ms * 1'000'000;
    until.tv_sec += until.tv_nsec / 1'000'000'000;
    until.tv_nsec %= 1'000'000'000;
    ::sem_clockwait(&raw_, CLOCK_MONOTONIC, &until);
  }

private:
  sem_t raw_{};
};

} // namespace jindou::scheduling
