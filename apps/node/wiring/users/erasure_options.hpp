#pragma once

#include "actors/basics/recording/admin_action.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "cluster/host_port.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/peers/member_list.hpp"
#include "storage/chat/users/scans/removal_step.hpp"
#include "storage/chat/users/scans/user_scan.hpp"
#include "storage/store_health.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace jindou::app {

/// The parts of the node that the erasure of users and groups needs.
struct erasure_options {
  shared_options config;
  /// A read-only connection that nothing else uses.
  std::shared_ptr<storage::scanned_store> store;
  metrics_ptr counters;
  std::shared_ptr<storage::store_health> health;
  actors::online_users online;
  node_id own_id = 1;
  /// Null on a single node.
  std::shared_ptr<cluster::host_port> cluster;
  actors::user_history_ptr user_events;
  /// It can be null.
  std::shared_ptr<actors::admin_actions> actions;
};

/// True if such a member has a data directory in the cluster.
bool holds_data(member_state x);

/// Returns the nodes that have a data directory in the cluster, and so must
/// confirm an erasure. `cluster` is null on a single node.
std::vector<node_id> data_holders(const cluster::host_port* cluster,
                                  node_id own_id);

/// Returns a number that changes when this node applies an entry in one of the
/// data groups, which are those from 1 to `groups` - 1.
std::uint64_t applied_sum_of(const storage::store_health& x,
                             std::size_t groups);

/// True if the store and the search index have erased all that was deleted
/// before `applied_ms`. Units: ms since 1970.
bool has_erased_since(const storage::store_health& x, std::int64_t applied_ms);

/// Returns the pause after a step whose reading has taken `took`.
std::chrono::nanoseconds pause_after(const storage::removal_step& x,
                                     std::chrono::nanoseconds took,
                                     const erasure_options& by);

} // namespace jindou::app
