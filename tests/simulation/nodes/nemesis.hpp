#pragma once

#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/machine.hpp"

#include <deque>

namespace jindou::sim::nodes {

/// Makes the trouble that a plan asks for.
class nemesis {
public:
  nemesis(environment& env, std::deque<machine>& machines);
  nemesis(const nemesis&) = delete;

  /// Strikes a node by chance, leaders more often, and returns it.
  machine& strike();

  /// May strike this node in a moment.
  void ambush(node_id node);

  /// Makes no more trouble. Returns when the last of it will have run out.
  millis relent();

  /// Leaves a node dead, deaf, mute, or with a store that hangs or is full.
  void break_for_good(machine& x);

  /// Leaves two nodes without a link; both can reach all others.
  void part_for_good();

  machine& anybody();

private:
  void strike(machine& x);
  void block_around(node_id node, millis in_until, millis out_until);
  void blackout(millis until);
  void tangle(millis until);
  void fill_disk(machine& x, millis until);
  void move_lead(machine& asked);
  group_id any_group();

  environment& env_;
  std::deque<machine>& machines_;
  timeline::timer ambush_;
  node_id victim_ = 0;
  millis calm_from_ = 0;
};

} // namespace jindou::sim::nodes
