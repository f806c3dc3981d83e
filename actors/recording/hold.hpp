#pragma once

#include "actors/steady_ms.hpp"
#include "messages/pools/hold_state.hpp"

#include <chrono>
#include <cstdint>

/// An operator stops one actor in front of its next event. Nothing is sent to
/// it for that: it looks at its own `hold_state`, and a hold ends by itself.
namespace jindou::actors {

constexpr std::chrono::minutes hold_time_max{10};

/// What a held actor may do.
enum class pace : std::uint8_t {
  free, ///< nobody holds it
  step, ///< one event, and not more with it
  none,
  late, ///< the next event has waited too long: it is answered
};

inline bool is_held(const hold_state& x) {
  auto until = x.held_until_ns.load(std::memory_order_relaxed);
  return until != 0 && steady_ns() < until;
}

/// For the actor, in front of each event: takes one of the steps if it is held.
inline pace pace_of(hold_state& x) {
  auto until = x.held_until_ns.load(std::memory_order_relaxed);
  if (until == 0)
    return pace::free;
  if (steady_ns() >= until) {
    x.held_until_ns.compare_exchange_strong(until, 0);
    return pace::free;
  }
  auto left = x.steps.load();
  while (left > 0 && !x.steps.compare_exchange_weak(left, left - 1))
    continue;
  return left > 0 ? pace::step : pace::none;
}

/// Holds it from now on, or longer, or shorter.
inline void hold(hold_state& x, std::chrono::nanoseconds time) {
  x.steps = 0;
  x.held_until_ns = steady_ns() + time.count();
}

inline void release(hold_state& x) {
  x.held_until_ns = 0;
  x.steps = 0;
}

} // namespace jindou::actors
