#pragma once

#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/message_trace.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::actors::inspection {

/// Between the steady clock and the time of day.
struct clock_pair {
  std::int64_t steady_us = 0;
  std::int64_t wall_ms = 0;

  /// Now.
  static clock_pair read();

  /// Milliseconds since 1970.
  std::int64_t wall_ms_of(std::int64_t at_us) const {
    return wall_ms - (steady_us - at_us) / 1'000;
  }
};

/// The slowest of these messages and how long each stage took; one that still
/// waits counts up to now. Pure.
table slowest(const std::vector<message_trace>& of, std::size_t limit,
              const clock_pair& now);

/// Where a message is: `done`, a refusal, or `in log`.
std::string state_of(const message_trace& x);

} // namespace jindou::actors::inspection
