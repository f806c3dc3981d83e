#pragma once

#include "actors/presence/member_sessions.hpp"
#include "messages/raft/cluster.hpp"

#include <caf/actor.hpp>
#include <caf/fwd.hpp>

#include <functional>
#include <memory>

namespace jindou::app {

/// Ties the sessions of a member of a cluster to its links, its log and its
/// clock. Ends before the actor system.
class member_presence {
public:
  member_presence(caf::actor_system& system, const slot_map& slots,
                  const actors::presence_options& options);
  member_presence(const member_presence&) = delete;
  member_presence& operator=(const member_presence&) = delete;
  ~member_presence();

  /// For users.
  const std::shared_ptr<const actors::member_sessions>& parts() const {
    return parts_;
  }

  /// For the hub.
  peer::receiver receiver() const;

  /// For who hears what the applier has carried out.
  std::function<void(const command::any&, bool replayed)> watcher() const;

private:
  std::shared_ptr<const actors::member_sessions> parts_;
  caf::actor ticker_;
};

} // namespace jindou::app
