#pragma once

#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/message_trace.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::actors::inspection {

/// The steady clock and the wall clock, read at the same moment. It converts
/// the times in trace records to wall-clock times.
struct clock_pair {
  std::int64_t steady_us = 0;
  std::int64_t wall_ms = 0;

  /// Reads both clocks.
  static clock_pair read();

  /// Converts a time on the steady clock to milliseconds since the Unix epoch.
  std::int64_t wall_ms_of(std::int64_t at_us) const {
    return wall_ms - (steady_us - at_us) / 1'000;
  }
};

/// Returns a table of the `limit` slowest messages, with the duration of each
/// stage. A message whose sender has no response yet is measured until `now`.
/// Pure.
table slowest(const std::vector<message_trace>& of, std::size_t limit,
              const clock_pair& now);

/// Returns the waits of a stream event as the stages of a message.
message_trace stages_of(const stream_trace& x);

/// Returns the state of a message as `slow` shows it: `done`, the reason for
/// its rejection, or its current stage, such as `in log`. A stream event has
/// `stream event`, followed by the reason if it was rejected.
std::string state_of(const message_trace& x);

} // namespace jindou::actors::inspection
