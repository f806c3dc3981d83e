#pragma once

#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/report.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <iostream>
#include <string>
#include <unordered_set>
#include <utility>

namespace jindou::sim {

/// Runs an exhaustive search (tier X in README.md). It checks every state that
/// is reachable from `start`, breadth first, and returns the number of states.
/// Shape: `World` is copyable and has `steps()`, `take(step)`, `check()` and
/// `state()`. A function `text_of(step)` must exist.
template <class World>
std::size_t explore(const World& start) {
  using steps = decltype(start.steps());
  steps way;
  failure_context where{[&] {
    auto res = std::to_string(way.size()) + " steps\n";
    for (const auto& x : way)
      res += "  " + text_of(x) + '\n';
    return res;
  }};
  std::unordered_set<std::uint64_t> seen;
  std::deque<std::pair<World, steps>> open{{start, {}}};
  for (auto next = start; !open.empty(); open.pop_front()) {
    for (auto& x : open.front().first.steps()) {
      next = open.front().first;
      way = open.front().second;
      way.push_back(x);
      next.take(x);
      if (!seen.insert(fingerprint::of(next)).second)
        continue;
      next.check();
      open.emplace_back(next, way);
    }
  }
  std::cout << seen.size() << " states\n";
  return seen.size();
}

} // namespace jindou::sim
