#pragma once

#include "actors/chat/presence/service/last_seen_memory.hpp"
#include "actors/chat/presence/service/online_tracker.hpp"
#include "actors/chat/presence/service/watch_table.hpp"
#include "messages/log/changes/chat_change.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors::watching {

/// True if the change can give or take the right to watch a user.
inline bool can_change_watch_rights(const chat_change& x) {
  using kind = chat_change::kind;
  return x.what == kind::removal || x.what == kind::blocks
         || (x.what == kind::profile && x.channel.type == channel_type::person);
}

/// Everything that a node has in memory for presence. Pure.
/// Units: `now_ms` is of the steady clock.
struct presence_model {
  online_tracker sessions;
  watch_table watches;
  last_seen_memory last_seen = {};

  /// Ends the delays that are over, and passes the changes of `sessions` on.
  void advance(std::int64_t now_ms) {
    sessions.advance(now_ms);
    for (const auto& [uid, state] : sessions.take_changes()) {
      if (!state.online)
        last_seen.note({uid, state.offline_s}, now_ms);
      watches.on_change(uid, now_ms);
    }
  }

  /// Makes the watches due whose rights may have changed. A removed member can
  /// be the watcher or the watched user.
  /// Shape: `can_change_watch_rights(x)` is true.
  void recheck(const chat_change& x, std::int64_t now_ms) {
    if (x.what != chat_change::kind::removal)
      return watches.recheck_user(x.channel.id, now_ms);
    watches.recheck_user(x.uid, now_ms);
    for (const auto connection : sessions.connections_of(x.uid))
      watches.recheck_list(connection, now_ms);
  }

  /// Returns the state of a user, without the stored time.
  user_presence state_of(std::string_view uid) const {
    auto res = sessions.state_of(uid);
    if (!res.online)
      res.offline_s = last_seen.offline_s_of(uid);
    return res;
  }

  /// Advances, and then calls `watch_table::take`.
  std::vector<due_notice> take_notices(std::int64_t now_ms, std::size_t limit) {
    advance(now_ms);
    return watches.take(now_ms, limit,
                        [this](std::string_view uid) { return state_of(uid); });
  }
};

} // namespace jindou::actors::watching
