#pragma once

#include "cluster/link/handshake.hpp"
#include "cluster/link/transport_port.hpp"
#include "cluster/raft_host.hpp"
#include "messages/raft/cluster.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <vector>

/// Connects the store, the Raft host and the peer transport of a cluster
/// member. This code uses no sockets, clocks or random numbers, so that
/// simulated nodes can use the same wiring.
namespace jindou::app {

/// Configures a Raft host, before it is spawned, as one of `members`. Also sets
/// the read barrier of `slots`. The caller sets the random seed.
/// Shape: `host.writer`, `host.appliers` and `slots.cache_validity` must be
/// set.
void join_cluster(cluster::raft_host_options& host, slot_map& slots,
                  cluster::link::transport_port& peers,
                  const storage::start_report& found,
                  std::vector<node_id> members);

/// Returns the handshake that describes the store as the node found it at
/// startup. The caller sets the field `process`.
cluster::link::handshake handshake_of(const storage::start_report& found);

/// Asks the log writer to store a row that belongs to this node only. `writer`
/// is a weak address, because a strong handle would keep the writer's thread
/// alive and block the shutdown of the node.
void keep_note(const caf::actor_addr& writer, storage::row_put row);

} // namespace jindou::app
