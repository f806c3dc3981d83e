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
  /// The file of the store.
  std::string path;
  std::shared_ptr<storage::damage_list> damage;
  metrics_ptr counters;
  peer::sender send;
  log_writer_actor writer;
  /// Called when the disk failed; the node ends the process in it.
  std::function<void(const storage::error&)> fatal;
};

/// Starts the REPAIRER of a member: `storage::entry_repair` in a thread of its
/// own. It ends by an exit message only.
storage::result<caf::actor> start_repairer(caf::actor_system& system,
                                           repairer_options options);

/// Returns the way to it from the hub.
peer::receiver repair_receiver(const caf::actor& repairer);

} // namespace jindou::app
