#pragma once

#include "actors/basics/steady_ms.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// Records the metrics of one event type when events finish. It measures the
/// time from the arrival in the queue to the end. For an event type with a
/// single handler instead of a handler chain, it also measures the run time of
/// that handler.
class timed_event {
public:
  timed_event() = default;

  /// Pass an empty `handler` for an event type with a handler chain. The chain
  /// measures its handlers itself.
  timed_event(metrics& stats, event_type event, std::string_view handler = {})
      : whole_(&stats.event(event)),
        run_(handler.empty() ? nullptr : &stats.handler(event, handler)) {
    // nop
  }

  /// Records `n` events that finish now, of which `failed` ended with an error.
  /// They entered the queue at `arrived_ns`, and their handler started at
  /// `began_ns`. If `arrived_ns` is 0, the events did not wait in a queue.
  void ended(std::int64_t arrived_ns, std::int64_t began_ns,
             std::uint64_t n = 1, std::uint64_t failed = 0) const {
    ended_at(steady_ns(), arrived_ns, began_ns, n, failed);
  }

  /// The same for a caller that has just read the clock.
  void ended_at(std::int64_t now, std::int64_t arrived_ns,
                std::int64_t began_ns, std::uint64_t n,
                std::uint64_t failed) const {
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
