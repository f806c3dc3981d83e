#pragma once

#include "messages/pools/push.hpp"

#include <cstdint>
#include <memory>
#include <vector>

namespace jindou::actors {

class session_table;

/// True if `x` is only for sessions that have asked for message updates. Each
/// line of its `json` is then the data of one EVENT.
inline bool is_opt_in_event(const push_content& x) {
  return x.event && x.event->needs_opt_in;
}

/// True if the session may get an EVENT of this kind.
bool reads_event(const session& to, const session_identity& who,
                 bool needs_opt_in);

/// True if the session may get the frames of `x`.
inline bool can_read(const session& to, const session_identity& who,
                     const push_content& x) {
  return !x.event || reads_event(to, who, x.event->needs_opt_in);
}

/// Decides which receivers of a push are online and which are offline. The
/// decision depends only on the logged-in sessions, not on whether the push
/// succeeds.
struct presence {
  struct device {
    session_ptr to;
    std::shared_ptr<const session_identity> who;
  };

  /// Looks up each receiver of `x` once, and replaces the results of the
  /// previous call.
  void look(const session_table& logins, const push_batch& x);

  /// The sessions to push to, in the order of the receivers.
  std::vector<device> online;
  /// The number of messages for offline receivers, counted once per receiver.
  /// These users must be notified in another way.
  std::uint64_t offline = 0;

private:
  // A scratch buffer. It is a member so that its memory is reused.
  std::vector<session_ptr> found_;
};

} // namespace jindou::actors
