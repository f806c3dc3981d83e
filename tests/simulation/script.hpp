#pragma once

#include "tests/simulation/checker.hpp"
#include "tests/simulation/node.hpp"

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::sim {

/// A parsed scenario command, such as `deliver 1 2`. tests/scenario/README.md
/// lists the commands.
struct command {
  explicit command(const std::string& from);

  /// Returns the argument at position `place`, or `otherwise` if it is missing.
  std::uint64_t arg(std::size_t place, std::uint64_t otherwise = 0) const {
    return place < numbers.size() ? numbers[place] : otherwise;
  }

  std::string text, verb;
  std::vector<std::uint64_t> numbers;
};

/// The maximum number of nodes in a scenario. Figure 7 of the Raft paper needs
/// 7.
constexpr std::size_t nodes_max = 7;

/// The nodes, disks and network of a scenario. Their state changes only through
/// explicit commands.
struct stage {
  /// Returns true if the link from the packet's sender to its receiver works.
  bool carries(const packet& x) const {
    return !cut_links[link(x.message.from, x.message.to)];
  }

  static std::size_t link(replica_id from, replica_id to) {
    return (node_of(from) - 1U) * nodes_max + node_of(to) - 1U;
  }

  std::vector<node> nodes;
  checker history;
  std::vector<packet> wire; // The packets in flight, oldest first.
  std::bitset<nodes_max + 1> slow_disks;
  std::bitset<nodes_max * nodes_max> cut_links;
};

/// Executes a command that affects only the node `who`, then lets that node
/// finish its pending work. Appends a line to `said` if the Raft core rejects
/// the command.
effects perform(node& who, const command& x, bool slow_disk, std::string& said);

/// Runs the commands of a scenario file. Returns the text of the file with the
/// expected output replaced by the actual output.
std::string play(const std::string& scenario);

} // namespace jindou::sim
