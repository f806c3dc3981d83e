#pragma once

#include <atomic>
#include <cstdint>

namespace jindou {

/// Lets an operator pause one actor (shell command `hold`) and run it event by
/// event (`step`). The shell writes this state, and the actor reads it before
/// each event.
struct hold_state {
  /// The actor is paused until this time. 0 means that it is not paused.
  /// Units: nanoseconds of the steady clock.
  std::atomic<std::int64_t> held_until_ns{0};
  /// The number of events that the actor may still handle although it is
  /// paused.
  std::atomic<std::uint32_t> steps{0};
};

} // namespace jindou
