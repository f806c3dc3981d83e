#pragma once

#include "actors/services/log_feeds/backoff.hpp"
#include "actors/services/log_feeds/hook.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace jindou::actors::webhooks {

/// True if a failed request says nothing about its messages. There was no
/// response, or the status means that the back end is busy, is down or has
/// moved.
inline bool is_outage(const response& x) {
  return x.status == 0 || x.redirects() || x.status == 429
         || (x.status >= 502 && x.status <= 504);
}

/// True if all requests would probably fail like this one: in an outage, or
/// with wrong credentials. A back end can respond with status 403, 404 or 500
/// to a single user.
inline bool fails_for_all(const response& x) {
  return is_outage(x) || x.status == 401 || x.status == 407;
}

/// True if a request that failed after this time delayed other channels
/// noticeably. Usually the back end hung until the timeout.
inline bool is_slow_failure(std::int64_t duration_ms) {
  return duration_ms >= 1'000;
}

/// Decides when to retry and when to skip a message that failed as the only
/// message of a request. Pure.
///
/// A back end whose database is down rejects every message, and such messages
/// must not be skipped quickly. So a message is *confirmed* as the cause only
/// when the back end has accepted a request that this node or another one sent
/// after its first failure.
class rejection {
public:
  /// The state of the feed at the time of a call.
  struct context {
    std::int64_t now_ms = 0;
    /// The number of this node's requests that the back end has accepted.
    std::uint64_t accepted = 0;
    /// When another node sent its last accepted request, on the clock of
    /// `now_ms`.
    std::optional<std::int64_t> accepted_elsewhere_ms = {};
    /// The option `webhook.refusals-max`.
    std::uint32_t refusals_max = 0;
  };

  /// `accepted` is `context::accepted` at the first failure of the message.
  /// `now_ms` is the time of that failure. If `confirmed` is true, the message
  /// needs no further accepted request.
  rejection(std::uint64_t accepted, std::int64_t now_ms, bool confirmed)
      : accepted_before_(accepted),
        first_failed_ms_(now_ms),
        confirmed_(confirmed) {
    // nop
  }

  /// Records a failed request that was sent at `sent_ms`.
  void fail(const response& x, std::int64_t sent_ms, const context& at) {
    failed_ms_ = at.now_ms;
    pause_.fail(at.now_ms, backoff::of_report_ms);
    due_ms_ = pause_.until_ms();
    counted_ = !is_outage(x);
    slow_ = is_slow_failure(at.now_ms - sent_ms);
    if (counted_)
      ++refusals_;
    if (!is_confirmed(at))
      return;
    if (counted_)
      ++confirmed_refusals_;
    // The retries of a message occupy the back end for at most a fifth of the
    // time.
    due_ms_ = std::max(due_ms_, at.now_ms + (4 * (at.now_ms - sent_ms)));
  }

  bool is_confirmed(const context& at) const {
    return confirmed_ || at.accepted > accepted_before_
           || at.accepted_elsewhere_ms > first_failed_ms_;
  }

  /// True if the message is retried quickly, because it is about to be skipped.
  bool is_urgent(const context& at) const {
    return counted_ && at.refusals_max != 0 && is_confirmed(at);
  }

  /// Returns the time of the next retry.
  std::int64_t due_ms(const context& at) const {
    return is_urgent(at) ? failed_ms_ + urgent_pause_ms : due_ms_;
  }

  /// True if the message is to be skipped after the failure just recorded.
  bool is_final(const context& at) const {
    return counted_ && at.refusals_max != 0
           && (refusals_ >= at.refusals_max
               || confirmed_refusals_ >= confirmed_refusals_max);
  }

  /// True if only a later message of the same channel can show whether the back
  /// end accepts anything. A short failure must not change the order.
  bool needs_probe(const context& at) const {
    return counted_ && at.refusals_max != 0 && !is_confirmed(at)
           && refusals_ >= refusals_before_probe;
  }

  /// True if the log should name the message. An outage says nothing about it.
  bool needs_warning(const context& at) const {
    return !warned_ && (counted_ || is_confirmed(at));
  }

  void note_warning() {
    warned_ = true;
  }

  /// True if the last failure was slow.
  bool is_slow() const {
    return slow_;
  }

  std::uint32_t refusals() const {
    return refusals_;
  }

private:
  /// These retries take about 2 seconds. A back end that fails half of its
  /// requests at random fails all of them for one message in 65,536.
  static constexpr std::uint32_t confirmed_refusals_max = 16;
  /// WuKongIM v2 drops a message after as many attempts.
  static constexpr std::uint32_t refusals_before_probe = 5;
  static constexpr std::int64_t urgent_pause_ms = 100;

  std::uint64_t accepted_before_;
  std::int64_t first_failed_ms_;
  bool confirmed_;
  backoff pause_;
  std::int64_t failed_ms_ = 0, due_ms_ = 0;
  std::uint32_t refusals_ = 0, confirmed_refusals_ = 0;
  /// True if the last failure was not an outage.
  bool counted_ = false;
  bool slow_ = false, warned_ = false;
};

} // namespace jindou::actors::webhooks
