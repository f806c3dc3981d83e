#pragma once

#include "cluster/link/handshake.hpp"
#include "cluster/link/transport_port.hpp"
#include "cluster/raft_host.hpp"
#include "messages/raft/cluster.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <vector>

/// How store, RAFT HOST and HUB of a member are introduced to each other. No
/// socket, clock or chance, so that simulated nodes are put together alike.
namespace jindou::app {

/// Makes a host that is yet to be spawned one of `members`, and gives `slots`
/// its barrier. The seed is left to the caller.
/// Shape: `host` has its writer and appliers, `slots` its standing.
void join_cluster(cluster::raft_host_options& host, slot_map& slots,
                  cluster::link::transport_port& peers,
                  const storage::start_report& found,
                  std::vector<node_id> members);

/// What a store says of itself when it starts; without process.
cluster::link::handshake handshake_of(const storage::start_report& found);

/// Has the writer keep a row of this node. Whoever held the writer itself
/// would keep its thread, and the node from ending.
void keep_note(const caf::actor_addr& writer, storage::row_put row);

} // namespace jindou::app
