#pragma once

#include "actors/node_api/node_port.hpp"
#include "apps/node/retention/age_clock.hpp"
#include "cluster/host_port.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/raft_snapshot.hpp"
#include "storage/error.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <caf/actor_addr.hpp>
#include <caf/fwd.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <thread>

namespace jindou::app {

struct retention_options {
  shared_options config;
  actors::node_port& node;
  metrics_ptr counters;
  /// Access to the state of the Raft groups. Null on a single node.
  std::shared_ptr<cluster::host_port> cluster;
  std::shared_ptr<storage::store_health> health;
  std::shared_ptr<storage::damage_list> damage;
  caf::actor_addr writer;
  /// Called after a disk failure. The node's callback ends the process.
  std::function<void(const storage::error&)> fatal;
  std::shared_ptr<age_clock> ages;
};

/// Returns the highest log index that all members of `group` have stored and
/// applied. Returns 0 while one of them is absent or needs a snapshot. From
/// feature level 2 on, a member that has been absent for longer than `wait` is
/// ignored, because it can catch up from a snapshot. A member that this node
/// has never heard from has been absent for `uptime`.
raft::log_index held_by_all(const raft_snapshot& cluster, group_id group,
                            std::chrono::nanoseconds wait,
                            std::chrono::nanoseconds uptime);

/// Starts the retention thread, which runs until it is asked to stop. The
/// thread runs `storage::group_retention` for the groups that this node leads,
/// and erases removed data. The options `retention.rate` and
/// `retention.delete-rate` limit its speed.
storage::result<std::jthread> start_retention(caf::actor_system& system,
                                              retention_options options);

} // namespace jindou::app
