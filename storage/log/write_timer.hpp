#pragma once

#include "messages/limits.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>

namespace jindou::storage {

/// Shows other threads how long the log writer has been in its current step.
/// The writer cannot report that itself, because a hanging disk blocks it.
class write_timer {
public:
  using clock = std::chrono::steady_clock;

  /// Marks one step of the writer, for as long as it exists.
  class step {
  public:
    explicit step(write_timer& of, clock::time_point now = clock::now())
        : of_(of) {
      of_.since_ = now;
    }

    step(const step&) = delete;
    step& operator=(const step&) = delete;

    ~step() {
      of_.since_ = clock::time_point::max();
    }

  private:
    write_timer& of_;
  };

  /// Returns the duration of the current step in seconds, if it is so long that
  /// SENDs time out. Otherwise returns 0.
  std::int64_t hanging_s(clock::time_point now = clock::now()) const {
    const auto since = since_.load();
    if (since > now || now - since < limits::request_deadline)
      return 0;
    return (now - since) / std::chrono::seconds{1};
  }

private:
  std::atomic<clock::time_point> since_{clock::time_point::max()};
};

} // namespace jindou::storage
