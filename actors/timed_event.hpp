#pragma once

#include "actors/steady_ms.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// Counts events of one kind as they end: how long they took since they had
/// their places in a queue and, if they are no chain but one handler, how long
/// that ran.
class timed_event {
public:
  timed_event() = default;

  /// An empty `handler` says that there is a chain, which counts its own.
  timed_event(metrics& stats, event_type event, std::string_view handler = {})
      : whole_(&stats.event(event)),
        run_(handler.empty() ? nullptr : &stats.handler(event, handler)) {
    // nop
  }

  /// Counts `n` events that end now, `failed` of them by a fault. They came at
  /// `arrived_ns`, or just when the handler began: 0.
  void ended(std::int64_t arrived_ns, std::int64_t began_ns,
             std::uint64_t n = 1, std::uint64_t failed = 0) const {
    auto now = steady_ns();
    whole_->add(static_cast<std::uint64_t>(
                  now - (arrived_ns == 0 ? began_ns : arrived_ns)),
                n, failed);
    if (run_ != nullptr)
      run_->add(static_cast<std::uint64_t>(now - began_ns), n, failed);
  }

private:
  handler_metric* whole_ = nullptr;
  handler_metric* run_ = nullptr;
};

} // namespace jindou::actors
