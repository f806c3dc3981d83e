#pragma once

#include "tests/simulation/checker.hpp"
#include "tests/simulation/node.hpp"

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::sim {

/// A command of tests/scenario/README.md, such as `deliver 1 2`.
struct command {
  explicit command(const std::string& from);

  /// Returns a number, or `otherwise` if there are not that many.
  std::uint64_t arg(std::size_t place, std::uint64_t otherwise = 0) const {
    return place < numbers.size() ? numbers[place] : otherwise;
  }

  std::string text, verb;
  std::vector<std::uint64_t> numbers;
};

/// The paper's figure 7 has the most.
constexpr std::size_t nodes_max = 7;

/// A group in which nothing happens unless it is commanded.
struct stage {
  /// Says whether the network takes a packet.
  bool carries(const packet& x) const {
    return !cut_links[link(x.message.from, x.message.to)];
  }

  static std::size_t link(replica_id from, replica_id to) {
    return (from - 1) * nodes_max + to - 1;
  }

  std::vector<node> nodes;
  checker history{setup{}};
  std::vector<packet> wire; // oldest first
  std::bitset<nodes_max + 1> slow_disks;
  std::bitset<nodes_max * nodes_max> cut_links;
};

/// Carries out a command that concerns one node alone, and lets that settle.
/// Adds a line to `said` if the core refuses.
effects perform(node& who, const command& x, bool slow_disk, std::string& said);

/// Runs the commands of a scenario and returns the text with the output that
/// they gave in the place of the expected one.
std::string play(const std::string& scenario);

} // namespace jindou::sim
