#pragma once

#include "cluster/host_port.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"
#include "messages/raft/raft_snapshot.hpp"
#include "storage/error.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <caf/actor_addr.hpp>
#include <caf/fwd.hpp>

#include <functional>
#include <memory>
#include <thread>

namespace jindou::app {

struct retention_options {
  shared_options config;
  slot_map_ptr slots;
  metrics_ptr counters;
  /// Null on a node alone.
  std::shared_ptr<cluster::host_port> cluster;
  std::shared_ptr<storage::store_health> health;
  std::shared_ptr<storage::damage_list> damage;
  caf::actor_addr writer;
  /// Called when the disk failed; the node ends the process in it.
  std::function<void(const storage::error&)> fatal;
};

/// Returns up to where all members have applied a group; 0 while one is away.
raft::log_index held_by_all(const raft_snapshot& cluster, group_id group);

/// Runs `storage::group_retention` for the groups that this node leads, and the
/// eraser, at the pace of the options, until the thread is told to stop.
storage::result<std::jthread> start_retention(caf::actor_system& system,
                                              retention_options options);

} // namespace jindou::app
