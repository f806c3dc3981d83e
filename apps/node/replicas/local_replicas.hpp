#pragma once

#include "apps/node/replicas/applier_router.hpp"
#include "apps/node/replicas/hang_watch.hpp"
#include "apps/node/replicas/replica_health.hpp"
#include "apps/node/start/start_error.hpp"
#include "apps/node/wiring/replica_port.hpp"
#include "apps/node/wiring/retention/age_clock.hpp"
#include "cluster/host_port.hpp"
#include "cluster/link/handshake.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/actors.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/changes/applied_listener.hpp"
#include "messages/memory_gate.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"
#include "storage/backup/base/copy_identity.hpp"
#include "storage/backup/base/copy_queue.hpp"
#include "storage/state/applier/applier.hpp"

#include <caf/actor_system.hpp>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// What the Raft host asks of the process. The main thread polls it.
struct host_requests {
  /// If it is not 0, the node must start again with a higher boot number.
  std::atomic<std::uint64_t> restart_above{0};
  std::atomic<bool> removed{false};
};

/// The other parts of the node that the replicas use.
struct replica_neighbours {
  /// Null on a single node.
  std::shared_ptr<cluster::link::transport_port> peers = nullptr;
  std::shared_ptr<applied_listener> listener = nullptr;
  memory_gate_ptr memory = std::make_shared<memory_gate>();
  /// See `raft_host_options::committed`.
  std::function<void(const apply_order&)> committed = nullptr;
  /// See `member_options::may_bootstrap`.
  std::function<bool()> may_bootstrap = nullptr;
  /// See `raft_host_options::waits_for_senders`.
  bool waits_for_senders = false;
};

/// The replicas of this node: store, log writer, readers, appliers
/// and raft host, introduced to each other.
class local_replicas {
public:
  /// Opens the data directory and spawns all. A node alone settles, too.
  static result<std::unique_ptr<local_replicas>, start_error>
  open(caf::actor_system& system, const shared_options& config,
       metrics_ptr stats, replica_neighbours others);

  /// Waits for what needs no other node, and gives a new cluster its slots.
  result<void, start_error> settle(const shared_options& config);

  const std::shared_ptr<cluster::host_port>& host() const {
    return host_port_;
  }

  const std::shared_ptr<age_clock>& ages() const {
    return ages_;
  }

  /// For `keep_note`. Not after `stop`.
  caf::actor_addr writer() const {
    return writer_.address();
  }

  /// What the start found, as other members are told.
  const cluster::link::handshake& first_handshake() const {
    return first_handshake_;
  }

  const host_requests& requests() const {
    return *requests_;
  }

  const slot_map_ptr& slots() const {
    return slots_;
  }

  node_id node() const {
    return node_;
  }

  /// How often the store has been started.
  std::uint64_t boot() const {
    return boot_;
  }

  /// Makes message ids above all that are stored.
  const std::shared_ptr<id_generator>& ids() const {
    return ids_;
  }

  /// Not after `stop`.
  actors::node_port& port() {
    return *port_;
  }

  const applier_router& appliers() const {
    return *appliers_;
  }

  /// Reports whether the replicas can serve, and what is corrupt.
  const replica_health& condition() const {
    return *condition_;
  }

  const std::shared_ptr<hang_watch>& hangs() const {
    return hangs_;
  }

  /// Messages that are damaged and cost only themselves.
  const std::shared_ptr<storage::damage_list>& damaged_messages() const {
    return damage_;
  }

  /// Where the store comes from.
  const storage::store_lineage& lineage() const {
    return lineage_;
  }

  /// The last log index of each group when the store was opened.
  const std::vector<raft::log_index>& started_with() const {
    return started_with_;
  }

  const storage::store_health& health() const {
    return *health_;
  }

  /// For who outlives this.
  std::shared_ptr<const storage::store_health> shared_health() const {
    return health_;
  }

  /// For the search index, which publishes its progress there.
  storage::store_health& health_to_update() {
    return *health_;
  }

  /// For retention, which publishes its state there.
  const std::shared_ptr<storage::store_health>& shared_health_to_update() {
    return health_;
  }

  /// Where a backup orders its copy of the store from the log writer.
  const std::shared_ptr<storage::copy_queue>& copies() const {
    return copies_;
  }

  /// All that live here, by the names that the shell gives them.
  std::vector<std::pair<std::string, status_actor>> actors() const;

  /// Keeps an event that failed.
  std::function<void(quarantine_row)> quarantine() const;

  /// Lists or drops such events.
  std::function<void(quarantine_order_ptr)> quarantine_orders() const;

  /// Ends the actors from the host down to the writer, each when it has
  /// finished. `on_wait` gets a literal that names the next one.
  void stop(
    caf::actor_system& system,
    const std::function<void(const char*)>& on_wait = [](auto) {});

private:
  local_replicas() = default;

  result<void, start_error> start(caf::actor_system& system,
                                  const shared_options& config,
                                  metrics_ptr stats);
  void introduce(caf::actor_system& system, const shared_options& config,
                 metrics_ptr stats);
  void spawn_appliers(caf::actor_system& system,
                      storage::applier_options options);
  bool wait_until_ready() const;

  /// What the start found. Not kept beyond it: it holds the tail of the log.
  std::shared_ptr<const storage::start_report> report_;
  std::shared_ptr<cluster::host_status> status_;
  std::shared_ptr<storage::store_health> health_;
  std::shared_ptr<storage::damage_list> damage_;
  std::optional<replica_health> condition_;
  std::shared_ptr<hang_watch> hangs_;
  /// Null on a node alone.
  std::shared_ptr<cluster::link::transport_port> peers_;
  std::shared_ptr<applied_listener> listener_;
  memory_gate_ptr memory_;
  std::function<void(const apply_order&)> committed_;
  std::function<bool()> may_bootstrap_;
  std::vector<raft::log_index> started_with_;
  std::shared_ptr<cluster::host_port> host_port_;
  std::shared_ptr<age_clock> ages_;
  std::shared_ptr<host_requests> requests_ = std::make_shared<host_requests>();
  cluster::link::handshake first_handshake_;
  /// The store is new, and no guest.
  bool founds_ = false;
  slot_map_ptr slots_;
  std::unique_ptr<replica_port> port_;
  raft_host_actor host_;
  /// Null before the start, and after `stop`.
  std::unique_ptr<applier_router> appliers_;
  log_writer_actor writer_;
  /// Null on a single node.
  snapshot_reader_actor snapshot_reader_;
  std::shared_ptr<storage::copy_queue> copies_;
  std::vector<reader_actor> readers_;
  node_id node_ = 1;
  std::uint64_t boot_ = 0;
  bool waits_for_senders_ = false;
  std::shared_ptr<id_generator> ids_;
  storage::store_lineage lineage_;
  std::uint32_t groups_ = 0;
  std::uint32_t data_groups_ = 0;
  std::shared_ptr<const storage::group_map> group_of_slot_;
};

} // namespace jindou::app
