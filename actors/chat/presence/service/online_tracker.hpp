#pragma once

#include "actors/chat/presence/service/user_presence.hpp"
#include "actors/sessions/presence/presence_update.hpp"
#include "actors/sessions/presence/session_key.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors::watching {

/// A point in time on both clocks. Delays use the steady clock.
struct moment {
  std::int64_t steady_ms = 0;
  /// Units: seconds since 1970.
  std::int64_t wall_s = 0;

  /// Returns the moment at which a session counts as ended, if its client had
  /// been silent for `seconds`. Only "last seen" changes, and no delay.
  moment after_silence(std::uint32_t seconds) const {
    return {steady_ms, wall_s - seconds};
  }
};

/// Decides which users count as online. A session still counts for a delay
/// after its end, so a reconnect changes nothing for watchers. Pure.
class online_tracker {
public:
  struct delays {
    /// The delay after a session has ended.
    std::int64_t offline_ms = 0;
    /// The delay after the link to the session's node has gone down.
    std::int64_t node_loss_ms = 0;
  };

  /// The same limit as in `remote_rows`. Further sessions are ignored.
  static constexpr std::size_t sessions_max = 10'000'000;

  explicit online_tracker(delays of) : delays_(of) {
    // nop
  }

  void log_in(std::string_view uid, online_device device);
  void log_out(std::string_view uid, connection_id connection, moment now);

  /// Applies the logins and logouts that another node reports.
  void apply_update(node_id from, const presence_update& x, moment now);

  /// Ends all sessions of a node, unless it reports them again in time.
  void lose_node(node_id node, moment now);

  /// Removes the sessions whose delay is over at `steady_ms`.
  void advance(std::int64_t steady_ms);

  /// True if the session has logged in and has not ended.
  bool is_connected(std::string_view uid, connection_id connection) const;

  /// Returns the connections of a user on all nodes.
  std::vector<connection_id> connections_of(std::string_view uid) const;

  /// Returns the state without a time.
  user_presence state_of(std::string_view uid) const;

  /// Returns the users whose state has changed since the last call, in order.
  /// The state of a user who has gone offline has the time.
  std::vector<std::pair<std::string, user_presence>> take_changes() {
    return std::exchange(changes_, {});
  }

  /// True if a session has ended, and may still count.
  bool has_delays() const {
    return !deadlines_.empty();
  }

private:
  static constexpr std::int64_t never = INT64_MAX;

  struct tracked_session {
    online_device device;
    /// When the session stops counting.
    std::int64_t until_ms = never;
    /// The latest end of this session, and of the user's removed sessions.
    std::int64_t ended_s = 0;
  };

  using iterator = by_session<tracked_session>::iterator;

  void end_session(iterator x, moment now, std::int64_t delay_ms);
  void remove(iterator x);

  delays delays_;
  by_session<tracked_session> sessions_;
  /// An entry is obsolete if its session now has another `until_ms`.
  std::multimap<std::int64_t, session_key> deadlines_;
  std::vector<std::pair<std::string, user_presence>> changes_;
};

} // namespace jindou::actors::watching
