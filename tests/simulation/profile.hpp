#pragma once

#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/node.hpp"

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace jindou::sim {

/// A point or a duration in virtual time. Units: ms.
using millis = std::uint64_t;

/// The only random number generator of a simulated run. A seed gives the same
/// numbers with every C++ standard library.
class dice {
public:
  explicit dice(std::uint64_t seed) : state_(mix(seed)) {
    // nop
  }

  /// Returns a random number from `low` to `high`, both included.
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

/// The kinds of failure that a profile can inject. Each kind is one bit.
enum fault : unsigned {
  crash = 1U << 0,
  power_cut = 1U << 1, ///< All nodes crash at the same time.
  pause = 1U << 2,
  isolation = 1U << 3,
  split = 1U << 4,
  /// Each direction of each link fails at random. This produces rings, bridges
  /// and one-way links.
  broken_links = 1U << 5,
  clog = 1U << 6,
  disk_hang = 1U << 7,
  no_credit = 1U << 8,
  transfer = 1U << 9,
  /// A node returns with an empty disk and a new replica id.
  lost_disk = 1U << 10,
};

constexpr unsigned fault_kinds = 11;

/// The parameters of one run, chosen at random from its seed. Times are upper
/// limits, and probabilities are in percent.
struct profile {
  std::string_view name;
  unsigned faults = 0;
  /// If true, followers make no promise to withhold their vote, a leader
  /// ignores a hanging disk, and timeouts are as short as network delays. This
  /// checks that the safety of Raft does not depend on timing.
  bool hasty = false;
  /// The probability of injecting a failure at a critical moment: right after a
  /// vote, an election, a leader's first commit, a log truncation or a
  /// membership change.
  std::uint64_t ambush = 0;
  std::uint64_t loss = 0, repetition = 0, stragglers = 0;
  /// The probability that a node handles more input before it flushes its
  /// output.
  std::uint64_t batching = 0;
  /// The probabilities per tick that a leader tries a membership change, and
  /// that a node trims its log.
  std::uint64_t changes = 0, trimming = 0;
  millis delay = 2, job = 5, proposal_gap = 0, fault_gap = 0, outage = 0;
  setup group{};
};

profile draw_profile(dice& chance);

} // namespace jindou::sim
