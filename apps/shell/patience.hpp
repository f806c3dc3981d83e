#pragma once

#include "apps/shell/interrupt.hpp"

#include <chrono>
#include <string>

/// How long the shell waits for a node.
namespace jindou::shell {

/// The shell gives up on a peer that sends nothing for this long. A busy or
/// briefly frozen node only delays it.
constexpr std::chrono::seconds silence_max{10};

constexpr std::chrono::milliseconds wait_step{100};

/// Calls `attempt`, which blocks for at most `wait_step`, until it returns
/// true. Returns false after `limit` or on Ctrl-C. It counts the calls and
/// reads no clock, so a pause of the shell itself does not use up the time.
template <class Attempt>
bool wait_in_steps(std::chrono::milliseconds limit, Attempt attempt) {
  for (auto left = limit / wait_step; left > 0 && !interrupted(); --left)
    if (attempt())
      return true;
  return false;
}

/// Returns `silence_max` for a message, such as " for 10 s".
inline std::string for_too_long() {
  return " for " + std::to_string(silence_max.count()) + " s";
}

} // namespace jindou::shell
