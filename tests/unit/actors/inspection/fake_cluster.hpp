#pragma once

#include "messages/raft/raft_snapshot.hpp"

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
    res.members.push_back({{{node, "127.0.0.1", port}}, true, true, 2});
    res.members.back().hears = static_cast<std::uint8_t>(size - 1);
  }
  res.groups = {group, group};
  res.groups[1].id = 1;
  res.group_count = 2;
  return res;
}

} // namespace jindou::test
