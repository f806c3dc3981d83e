#pragma once

#include "actors/services/log_feeds/backoff.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace jindou::actors::webhooks {

/// Decides when a feed may send after failures, and how many items a request
/// may have. The limit of a back end is usually in bytes or seconds, so a
/// larger size is tried again from time to time. Pure.
class retry_pace {
public:
  bool may_send(std::int64_t now_ms) const {
    return pause_.over(now_ms);
  }

  bool is_failing() const {
    return pause_.failures() != 0;
  }

  /// Delays all requests. Those that fail together lengthen the pause once.
  void fail(std::int64_t now_ms) {
    if (pause_.over(now_ms))
      pause_.fail(now_ms, backoff::of_receiver_ms);
  }

  /// Records an accepted request. It counts for the size only with its `items`.
  void accept(std::size_t items = 0, std::size_t configured = 0) {
    pause_ = {};
    if (limit_ == 0 || items < limit_ || ++full_requests_ < wait_)
      return;
    raised_ = limit_ < configured;
    limit_ = raised_ ? std::min(limit_ * 2, configured) : 0;
  }

  /// Returns the size of the next request. `configured` is the upper limit.
  std::size_t size(std::size_t configured) const {
    return limit_ == 0 ? configured : std::min(limit_, configured);
  }

  /// Records that requests of `items` may work, and larger ones have failed.
  void lower(std::size_t items) {
    limit_ = items;
    wait_ = std::exchange(raised_, false) ? std::min(wait_ * 4, wait_max)
                                          : wait_min;
    full_requests_ = 0;
  }

private:
  /// The number of full requests before the size is doubled. It grows while the
  /// larger size fails, until less than 1 % of the requests are such attempts.
  static constexpr std::size_t wait_min = 8, wait_max = 256;

  backoff pause_;
  /// 0 means that no limit is known.
  std::size_t limit_ = 0;
  std::size_t wait_ = wait_min, full_requests_ = 0;
  bool raised_ = false;
};

} // namespace jindou::actors::webhooks
