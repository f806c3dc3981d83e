#pragma once

#include "cluster/link/handshake.hpp"
#include "cluster/link/transport_port.hpp"
#include "cluster/raft_host.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <vector>

/// Connects the store, the Raft host and the peer transport of a cluster
/// member. This code uses no sockets, clocks or random numbers, so that
/// simulated nodes can use the same wiring.
namespace jindou::app {

/// Prepares the options of the Raft host (the actor that runs all Raft groups)
/// for a cluster member. Call it before the host is spawned. It also sets
/// `slots.barrier`, with which reads wait for committed entries to be applied.
/// The caller sets the random seed.
/// Shape: `host.writer`, `host.appliers` and `slots.cache_validity` must be
/// set.
void join_cluster(cluster::raft_host_options& host, slot_map& slots,
                  cluster::link::transport_port& peers,
                  const storage::start_report& found,
                  const shared_options& config);

/// Returns the handshake that describes the store as the node found it at
/// startup. The caller sets the field `process`.
cluster::link::handshake handshake_of(const storage::start_report& found);

/// Stores a row on this node only, without replication, by sending it to the
/// log writer actor. `writer` is a weak address, because a strong handle could
/// keep the writer alive longer than its actor system.
void keep_note(const caf::actor_addr& writer, storage::row_put row);

} // namespace jindou::app
