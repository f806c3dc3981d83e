#pragma once

#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/machine.hpp"

#include <deque>

namespace jindou::sim::nodes {

/// Injects the failures that the plan of a run lists.
class nemesis {
public:
  nemesis(environment& env, std::deque<machine>& machines);
  nemesis(const nemesis&) = delete;

  /// Injects a failure into a random node and returns that node. Leaders are
  /// chosen more often than followers.
  machine& strike();

  /// May schedule a failure of `node` for the next moment, to hit it during a
  /// critical Raft step. The probability is `plan::ambush` divided by the
  /// number of Raft groups.
  void ambush(node_id node);

  /// Stops injecting failures. Returns the time at which the last one ends.
  millis relent();

  /// Gives the node a permanent failure. It stays down, cannot receive, cannot
  /// send, or has a store that hangs or is full.
  void break_for_good(machine& x);

  /// Makes a node slow until `speed_up`: its incoming link, its outgoing link,
  /// both links, or its disk. `way` chooses among these four.
  void slow_down(machine& x, std::uint64_t way);
  void speed_up(machine& x);

  /// Permanently blocks the link between two nodes. Both can still reach all
  /// other nodes.
  void part_for_good();

  /// Returns a random node that is not switched off.
  machine& anybody();

  /// Injects a failure into `x`, unless the failures have ended.
  void strike(machine& x);

  group_id any_group();

private:
  void block_around(node_id node, millis in_until, millis out_until);
  void blackout(millis until);
  void tangle(millis until);
  void fill_disk(machine& x, millis until);
  void hang_applier(machine& x, millis until);
  void move_lead(machine& asked);

  environment& env_;
  std::deque<machine>& machines_;
  timeline::timer ambush_;
  node_id victim_ = 0;
  millis calm_from_ = 0;
  bool relented_ = false;
};

} // namespace jindou::sim::nodes
