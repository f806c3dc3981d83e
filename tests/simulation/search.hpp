#pragma once

#include "tests/simulation/script.hpp"

#include <string>
#include <vector>

namespace jindou::sim {

/// Tier X: checks every state that `start` can reach, breadth first, so that a
/// violation is printed with a shortest way to it. At each step any packet may
/// arrive (a lost one never does), a slow disk may finish a job, or one of
/// `events` may happen, each once; `repeat` lets a packet arrive and stay.
/// Returns a line about the size of that world.
std::string search(const stage& start, const std::vector<command>& events);

} // namespace jindou::sim
