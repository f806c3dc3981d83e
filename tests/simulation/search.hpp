#pragma once

#include "tests/simulation/script.hpp"

#include <string>
#include <vector>

namespace jindou::sim {

/// Runs an exhaustive search (tier X in README.md) and returns a line that
/// describes its size. It checks every state that is reachable from `start`.
/// The search is breadth first, so a violation is printed with a shortest path.
/// In each step, a packet arrives, a slow disk finishes a job, or one of
/// `events` happens. Each event happens at most once. A lost packet is one that
/// never arrives. The event `repeat` delivers a packet and keeps a copy in the
/// network.
std::string search(const stage& start, const std::vector<command>& events);

} // namespace jindou::sim
