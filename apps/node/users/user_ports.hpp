#pragma once

#include "actors/presence/online_users.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/wiring/proposer.hpp"
#include "cluster/host_port.hpp"
#include "messages/limits.hpp"
#include "messages/log/look_up.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/pools/channel.hpp"
#include "storage/store_health.hpp"
#include "storage/users/user_scan.hpp"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// The parts of the node that the erasure and the export of users need. The
/// functions block, and return `errc::unknown` after the request deadline.
struct user_ports {
  shared_options config;
  slot_map_ptr slots;
  applier_actor applier;
  metrics_ptr counters;
  std::shared_ptr<const storage::store_health> health;
  std::shared_ptr<http_proposer> proposer;
  std::function<void(channel_delivery_ptr)> deliver;
  actors::online_users online;
  node_id node = 1;
  /// Null on a single node.
  std::shared_ptr<cluster::host_port> cluster;

  /// The data groups are numbered from 1 to this.
  group_id groups() const {
    return static_cast<group_id>(slots->groups.size() - 1);
  }

  std::vector<group_id> all_groups() const;

  /// Returns the nodes that have a data directory in the cluster.
  std::vector<node_id> members() const;

  template <class T, class Ask>
  static result<T> await(Ask ask) {
    return await_reply<T>(std::move(ask), limits::request_deadline);
  }

  result<std::vector<named_value>> values(std::string_view prefix,
                                          group_id group) const;

  result<std::vector<command::applied>>
  propose(group_id group, std::vector<command::any> commands) const;

  /// Lets the actor of a channel change its flags and lists.
  result<std::vector<command::applied>>
  change(const channel_key& channel, std::vector<command::any> commands) const;

  /// Waits until this node has applied what is committed in `of`. With
  /// `everywhere`, no other node may use older data either.
  result<void> barrier(std::vector<group_id> of, bool everywhere) const;

  /// Waits until `store` shows everything that this node has applied in a
  /// group.
  result<void> save(storage::scanned_store& store, group_id group) const;
};

} // namespace jindou::app
