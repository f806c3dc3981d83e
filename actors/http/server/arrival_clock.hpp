#pragma once

#include <algorithm>
#include <cstdint>

namespace jindou::actors::http {

/// Says how long a request can have waited in its socket. A process that was
/// frozen cannot see that in the request. The kernel knows only when the last
/// byte came, which can be the TLS alert of a client that gave up much later.
///
/// So the event loop runs a timer. The loop handles events in the order in
/// which they became ready. When the timer's handler runs, the loop has
/// therefore seen all data that came before the timer was due. Pure.
/// Units: ms, by `boot_clock_ms`.
class arrival_clock {
public:
  /// A request on a healthy node is dated up to this much too early.
  static constexpr std::int64_t period_ms = 250;

  explicit arrival_clock(std::int64_t now = 0) : seen_to_(now), due_(now) {
    // nop
  }

  /// Call this in the handler of the timer, and set it to `period_ms`.
  void tick(std::int64_t now) {
    stalled_ += std::max<std::int64_t>(now - due_, 0);
    seen_to_ = std::min(due_, now);
    due_ = now + period_ms;
  }

  /// Returns the earliest arrival time of the data that has ended a wait. The
  /// wait began at `waited_since`, and no data came before `earliest`.
  std::int64_t arrival(std::int64_t earliest, std::int64_t waited_since) const {
    return seen_to_ > waited_since ? seen_to_ : earliest;
  }

  /// Returns a time that stands still while the loop is stalled. It tells a
  /// slow sender from a frozen node.
  std::int64_t running_time(std::int64_t now) const {
    return std::min(now, due_) - stalled_;
  }

private:
  std::int64_t seen_to_;
  std::int64_t due_;
  std::int64_t stalled_ = 0;
};

} // namespace jindou::actors::http
