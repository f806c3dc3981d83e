#pragma once

#include "actors/services/log_feeds/rejection.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace jindou::actors::reminders {

/// Decides how many requests run at a time. A back end with few workers queues
/// them, and still sends the e-mail of one that has timed out. So the window is
/// what the back end finishes in half of the timeout. Pure.
class request_window {
public:
  /// What `end` must know about the beginning of a request.
  struct ticket {
    std::int64_t sent_ms = 0;
    std::uint64_t responses = 0;
  };

  explicit request_window(std::size_t most) : most_(most), size_(most) {
    // nop
  }

  std::size_t size() const {
    return size_;
  }

  ticket begin(std::int64_t now_ms) const {
    return {now_ms, responses_};
  }

  void end(ticket x, const webhooks::response& got, std::int64_t now_ms,
           std::int64_t timeout_ms) {
    if (webhooks::is_outage(got)) {
      size_ = std::max<std::size_t>(size_ / 2, 1);
      return;
    }
    // The back end has finished so many requests during this one.
    const auto done = static_cast<std::int64_t>(++responses_ - x.responses);
    const auto took_ms = std::max<std::int64_t>(now_ms - x.sent_ms, 1);
    const auto fitting = (((done * timeout_ms) - 1) / (2 * took_ms)) + 1;
    size_ = std::min({size_ + 1, static_cast<std::size_t>(fitting), most_});
  }

private:
  std::size_t most_;
  std::size_t size_;
  std::uint64_t responses_ = 0;
};

} // namespace jindou::actors::reminders
