#pragma once

#include "messages/actors.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/peers/peer.hpp"
#include "storage/error.hpp"
#include "storage/start/damage_list.hpp"

#include <caf/actor.hpp>
#include <caf/fwd.hpp>

#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

struct repairer_options {
  /// The path of `store.db`.
  std::string path;
  std::shared_ptr<storage::damage_list> damage;
  metrics_ptr counters;
  peer::sender send;
  log_writer_actor writer;
  /// Called after a disk failure. The node's callback ends the process.
  std::function<void(const storage::error&)> fatal;
};

/// Starts the repairer of a cluster member, which replaces corrupt log entries
/// with copies from other members. It is an actor that runs
/// `storage::entry_repair` in its own thread. It stops only when it gets an
/// exit message.
storage::result<caf::actor> start_repairer(caf::actor_system& system,
                                           repairer_options options);

/// Returns the callbacks that forward link changes and records from other nodes
/// to the actor `repairer`.
peer::receiver repair_receiver(const caf::actor& repairer);

} // namespace jindou::app
