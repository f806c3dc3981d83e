#pragma once

#include "messages/raft/raft_host.hpp"
#include "tests/simulation/nodes/ledger.hpp"
#include "tests/simulation/nodes/log_checker.hpp"
#include "tests/simulation/nodes/network.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <functional>
#include <vector>

namespace jindou::sim::nodes {

/// The parts of a simulated run that all nodes share: time, network, checkers
/// and callbacks.
struct environment {
  timeline time;
  network net{time};
  /// The checkers, one of each kind per Raft group. `logs` check the consensus
  /// rules, and `ledgers` check the responses to clients.
  std::vector<log_checker> logs{};
  std::vector<ledger> ledgers{};
  /// The newest member list that any node has applied, or null.
  member_list_ptr list{};
  /// True once any node has applied the entry of `upgrade finalize`.
  bool finalized = false;

  /// Callbacks to the clients. `answered` delivers the response to a proposal.
  /// `turned` reports that a Raft host has run and may have a new read lease.
  /// `ended` reports that the process of a node has ended.
  std::function<void(const applied_batch&)> answered{};
  std::function<void(node_id)> turned{}, ended{};
  /// Called with each record when the first node applies it, unless it is null.
  std::function<void(byte_span)> applied{};
  /// Called when a node takes a critical step in a Raft group, such as winning
  /// an election. A failure or a channel change at this moment is most likely
  /// to expose a bug.
  std::function<void(node_id, group_id)> delicate{};
};

} // namespace jindou::sim::nodes
