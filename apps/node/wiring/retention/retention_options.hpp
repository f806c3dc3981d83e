#pragma once

#include "apps/node/wiring/retention/age_clock.hpp"
#include "cluster/host_port.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "storage/backup/log/entry_queue.hpp"
#include "storage/chat/history/retention/stored_history.hpp"
#include "storage/cut_work.hpp"
#include "storage/error.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <caf/actor_addr.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace jindou::app {

/// The parts of the node that retention needs. They outlive its restarts.
struct retention_options {
  shared_options config;
  metrics_ptr counters;
  /// A read-only connection that nothing else uses.
  std::shared_ptr<storage::stored_history> store;
  /// Access to the state of the Raft groups. Null on a single node.
  std::shared_ptr<cluster::host_port> cluster;
  std::shared_ptr<storage::store_health> health;
  std::shared_ptr<storage::damage_list> damage;
  caf::actor_addr writer;
  /// Called after a disk failure. The node's callback ends the process.
  std::function<void(const storage::error&)> fatal;
  std::shared_ptr<age_clock> ages;
  /// The push providers that are on.
  std::vector<push_provider> providers;
  /// The entries that the backup log still lacks. Null without that log.
  std::shared_ptr<storage::backup_log::entry_queue> backup_entries = nullptr;
  /// The erasure step that the log writer is writing to disk. The pointer
  /// expires when the step is durable, and only then can the next step start.
  std::shared_ptr<std::weak_ptr<storage::cut_work>> writing
    = std::make_shared<std::weak_ptr<storage::cut_work>>();
};

} // namespace jindou::app
