#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <utility>

namespace jindou::actors::http {

/// Limits the routine syncs that one thread of the client API runs at the same
/// time. The others wait in their order, and cost nothing meanwhile. Pure.
///
/// Clients sync on a timer, so an overloaded node would collect thousands of
/// these calls. Each has queries in the queue of the applier, and every query
/// of a login or a read would wait for all of them.
/// Units: each `now_ms` is of a steady clock.
class sync_window {
public:
  using ticket = std::uint64_t;

  /// A sync takes a few milliseconds, so a thread reaches the limit of its core
  /// before this one.
  static constexpr std::size_t running_max = 32;

  /// After this time, a sync probably waits for a Raft group without a leader,
  /// and no longer counts.
  static constexpr std::int64_t counted_ms = 2'000;

  /// The sync of a younger connection is part of a login, and no routine.
  static constexpr std::uint32_t login_s = 10;

  /// Adds a sync. The limit on connections also limits those that wait. If the
  /// sync `waits` afterwards, a later `add` or `end` can call `start`.
  ticket add(std::function<void()> start, std::int64_t now_ms) {
    start_waiting(now_ms);
    if (running_.size() < running_max)
      running_.emplace(++last_, now_ms);
    else
      waiting_.emplace(++last_, std::move(start));
    return last_;
  }

  bool waits(ticket x) const {
    return waiting_.contains(x);
  }

  /// Removes a sync that has ended, or that has given up waiting.
  void end(ticket x, std::int64_t now_ms) {
    running_.erase(x);
    waiting_.erase(x);
    start_waiting(now_ms);
  }

private:
  void start_waiting(std::int64_t now_ms) {
    while (!running_.empty() && running_.begin()->second + counted_ms <= now_ms)
      running_.erase(running_.begin());
    while (!waiting_.empty() && running_.size() < running_max) {
      const auto next = waiting_.extract(waiting_.begin());
      running_.emplace(next.key(), now_ms);
      next.mapped()();
    }
  }

  ticket last_ = 0;
  /// The times of their starts, which have the order of the tickets.
  std::map<ticket, std::int64_t> running_;
  std::map<ticket, std::function<void()>> waiting_;
};

} // namespace jindou::actors::http
