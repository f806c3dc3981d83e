#pragma once

#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/node.hpp"

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace jindou::sim {

/// Virtual time. Units: ms.
using millis = std::uint64_t;

/// The one source of chance of a world, equal with every standard library.
class dice {
public:
  explicit dice(std::uint64_t seed) : state_(mix(seed)) {
    // nop
  }

  /// Both ends are included.
  std::uint64_t between(std::uint64_t low, std::uint64_t high) {
    return low + mix(++state_) % (high - low + 1);
  }

  bool percent(std::uint64_t chance) {
    return chance > 0 && between(1, 100) <= chance;
  }

  std::uint64_t one_of(std::initializer_list<std::uint64_t> all) {
    return all.begin()[between(0, all.size() - 1)];
  }

private:
  std::uint64_t state_;
};

/// The faults that a profile has, a bit each.
enum fault : unsigned {
  crash = 1U << 0,
  power_cut = 1U << 1, ///< all crash at once
  pause = 1U << 2,
  isolation = 1U << 3,
  split = 1U << 4,
  broken_links = 1U << 5, ///< each direction by chance: rings, bridges, one way
  clog = 1U << 6,
  disk_hang = 1U << 7,
  no_credit = 1U << 8,
  transfer = 1U << 9,
};

constexpr unsigned fault_kinds = 10;

/// What a seed draws first. Times are upper bounds, chances are in percent.
struct profile {
  std::string_view name;
  unsigned faults = 0;
  /// No promise, no watch on the disk, and timeouts as short as the delays:
  /// agreement must not rest on time.
  bool hasty = false;
  /// The chance of a fault right behind a vote, an election, a leader's first
  /// commit, a cut, or the founding entry.
  std::uint64_t ambush = 0;
  std::uint64_t loss = 0, repetition = 0, stragglers = 0;
  /// The chance that a host takes more input before it flushes.
  std::uint64_t batching = 0;
  millis delay = 2, job = 5, proposal_gap = 0, fault_gap = 0, outage = 0;
  setup group{};
};

profile draw_profile(dice& chance);

} // namespace jindou::sim
