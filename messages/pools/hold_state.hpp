#pragma once

#include <atomic>
#include <cstdint>

namespace jindou {

/// The state of the shell's `hold` and `step` commands for one actor. The shell
/// writes it, and the actor reads it before each event.
struct hold_state {
  /// The actor handles no event until this time. 0 means that it is not held.
  /// Units: nanoseconds of the steady clock.
  std::atomic<std::int64_t> held_until_ns{0};
  /// The number of events that a held actor may still handle.
  std::atomic<std::uint32_t> steps{0};
};

} // namespace jindou
