#pragma once

#include "actors/presence/member_sessions.hpp"
#include "messages/raft/cluster.hpp"

#include <caf/actor.hpp>
#include <caf/fwd.hpp>

#include <functional>
#include <memory>

namespace jindou::app {

/// Shares online status between the members of a cluster. It connects the
/// presence service and the session evictions to the peer links, to the applied
/// log entries and to a timer. It must be destroyed before the actor system.
class member_presence {
public:
  member_presence(caf::actor_system& system, const slot_map& slots,
                  const actors::presence_options& options);
  member_presence(const member_presence&) = delete;
  member_presence& operator=(const member_presence&) = delete;
  ~member_presence();

  /// Returns the presence service, the evictions and the login barrier, which
  /// the user actors need.
  const std::shared_ptr<const actors::member_sessions>& parts() const {
    return parts_;
  }

  /// Returns the callbacks through which the peer transport delivers link
  /// changes and presence batches.
  peer::receiver receiver() const;

  /// Returns the callback that the change router must call for each applied
  /// command.
  std::function<void(const command::any&, bool replayed)> watcher() const;

private:
  std::shared_ptr<const actors::member_sessions> parts_;
  caf::actor ticker_;
};

} // namespace jindou::app
