#pragma once

#include "messages/raft/raft_snapshot.hpp"

#include <memory>

namespace jindou::test {

/// Returns what node 1 sees of a healthy cluster with two Raft groups, in which
/// all members are upgraded and the upgrade is not finalized.
inline raft_snapshot fake_cluster(node_id size = 3) {
  raft_snapshot res;
  raft_snapshot::group group;
  group.replica = group.leader = 1;
  group.role = "leader";
  group.has_read_lease = true;
  for (node_id node = 1; node <= size; ++node) {
    group.members.push_back({node, node});
    if (node != 1)
      group.peers.push_back({node, 0, 0, 0, true});
    auto port = static_cast<std::uint16_t>(5400 + node);
    res.members.push_back(
      {{{node, "127.0.0.1", port}}, true, newest_feature_level, 2});
    res.members.back().hears = static_cast<std::uint8_t>(size - 1);
  }
  res.groups = {group, group};
  res.groups[1].id = 1;
  res.group_count = 2;
  return res;
}

/// Gives the cluster a member list and the target level `level`.
inline void give_list(raft_snapshot& cluster, feature_level level) {
  cluster.list = std::make_shared<member_list>();
  cluster.target_level = level;
}

} // namespace jindou::test
