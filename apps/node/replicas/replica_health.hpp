#pragma once

#include "apps/node/replicas/hang_watch.hpp"
#include "cluster/host_port.hpp"
#include "cluster/raft_host.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/start_report.hpp"
#include "storage/store_health.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace jindou::app {

/// Reports whether the replicas of this node can serve, and what is corrupt.
/// Probes, metrics, the shell and backups read it from their own threads.
class replica_health {
public:
  /// `store` must already name the corrupt replicas of `found`.
  replica_health(const storage::start_report& found,
                 std::shared_ptr<const storage::store_health> store,
                 std::shared_ptr<const storage::damage_list> damage);

  /// Makes the health checks include the state of the running Raft groups. Call
  /// it once during the start, before `not_ready` or `broken`.
  void follow(const cluster::raft_host_options& host, bool in_cluster,
              std::shared_ptr<const hang_watch> hangs);

  /// Returns why the node cannot take all traffic, or "" if it can.
  std::string not_ready() const;

  /// Returns why the node cannot work, or "" if it can. Unlike `not_ready`, it
  /// ignores a full disk, because reads and deliveries still work then.
  std::string broken() const;

  /// Returns the groups with a corrupt replica, found at the start or later.
  std::vector<group_id> damaged_groups() const;

  /// Describes all known corruption for an operator, or returns "".
  std::string damage() const;

private:
  std::size_t groups_;
  std::shared_ptr<const storage::store_health> store_;
  std::shared_ptr<const storage::damage_list> damage_;
  std::shared_ptr<const cluster::host_status> status_;
  /// The thread-safe interface to the actor that runs the Raft groups. Null on
  /// a single node.
  std::shared_ptr<const cluster::host_port> member_;
  std::shared_ptr<const hang_watch> hangs_;
  std::size_t running_groups_ = 0;
};

} // namespace jindou::app
