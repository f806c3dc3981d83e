#pragma once

#include "actors/chat/streams/service/serving_clock.hpp"
#include "actors/services/supervision/service.hpp"
#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <cstdint>
#include <map>

namespace jindou::actors {

/// Lets the streamed messages fail that have had no event for too long, in the
/// Raft groups that this node leads.
class answer_sweep {
public:
  answer_sweep(const service_context& context, metrics_ptr counters);

  /// Call it every few seconds. After a failure, the next call finds the same
  /// messages again. A `timeout` of 0 does nothing.
  waiting<void> step(std::chrono::nanoseconds timeout);

private:
  struct led_group {
    serving_clock clock;
    /// The open answers up to this position need no further look.
    std::uint64_t passed = 0;
    /// Those up to this position are dead.
    std::uint64_t dead_to = 0;
  };

  waiting<result<void>> sweep_page(group_id id, led_group& group,
                                   std::chrono::milliseconds timeout);

  const service_context& context_;
  metrics_ptr counters_;
  std::map<group_id, led_group> groups_;
};

} // namespace jindou::actors
