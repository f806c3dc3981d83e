#pragma once

#include "actors/chat/presence/service/user_presence.hpp"
#include "actors/chat/presence/service/watch_command.hpp"
#include "actors/sessions/presence/session_key.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::watching {

/// A notice that must be sent if the privacy rule allows it.
struct due_notice {
  connection_id connection = 0;
  std::string watcher;
  std::string uid;
  std::vector<channel_key> channels;
  user_presence state;
  /// True if the watcher already has `state`, so only the right is in question.
  bool is_known = false;
};

/// Holds whom the connections of this node watch, and decides when a notice is
/// due. Pure.
/// Units: all times are ms of the steady clock.
class watch_table {
public:
  /// `interval_ms` is the minimum time between two notices of one watch. Before
  /// `settled_ms`, no notice says offline: after a restart, the node cannot
  /// know which users are about to reconnect.
  watch_table(std::int64_t interval_ms, std::int64_t settled_ms)
      : interval_ms_(interval_ms), settled_ms_(settled_ms) {
    // nop
  }

  /// Replaces the list of a connection. Each user in it becomes due, even if it
  /// was in the old list. Returns the weight of the old list.
  std::size_t replace(connection_id connection, std::string watcher,
                      watch_list list, std::int64_t now_ms);

  /// Makes all watches of a user due.
  void on_change(std::string_view uid, std::int64_t now_ms);

  /// These make the watches of a user, or those of a connection, due even if no
  /// state has changed. They do so at most once per interval for each watch.
  void recheck_user(std::string_view uid, std::int64_t now_ms);
  void recheck_list(connection_id connection, std::int64_t now_ms);

  /// Returns at most `limit` notices, the oldest first. It skips a watch whose
  /// last notice has the current state, unless it needs a recheck. Pass each
  /// notice to one of the following functions before the next call.
  std::vector<due_notice>
  take(std::int64_t now_ms, std::size_t limit,
       const std::function<user_presence(std::string_view)>& state_of);

  /// Records that the notice is being sent. Returns false if the watch has
  /// ended in the meantime, or if the watcher already has the state.
  bool confirm(const due_notice& x, std::int64_t now_ms);

  /// Records that the privacy rule forbids the notice. The watch stays, because
  /// the rule may allow the next one. Returns true if the watcher still shows
  /// an earlier state, and so needs a last notice.
  bool forbid(const due_notice& x);

  /// Makes the watch due again at `time_ms`, because its check has failed.
  void retry(const due_notice& x, std::int64_t time_ms);

  /// Like `retry`, for a notice that was lost on its way to the connection.
  void resend(const due_notice& x, std::int64_t time_ms);

  bool has_queued() const {
    return !queue_.empty();
  }

private:
  using queue_type = std::multimap<std::int64_t, const session_key*>;

  struct watch_state {
    std::vector<channel_key> channels;
    /// The state in the last notice, unless the next one must be sent anyway.
    std::optional<user_presence> sent;
    std::int64_t quiet_until_ms = INT64_MIN;
    std::optional<queue_type::iterator> queued;
    std::int64_t next_recheck_ms = INT64_MIN;
    bool needs_recheck = false;
    /// True if the watcher has got a state, and no last notice since.
    bool is_shown = false;
  };

  /// The key has the watched uid and the connection of the watcher.
  using iterator = by_session<watch_state>::iterator;

  struct connection_list {
    std::string watcher;
    std::vector<iterator> watches;
    std::size_t weight = 0;
  };

  iterator find(const due_notice& x);
  void enqueue(iterator x, std::int64_t time_ms);
  void recheck(iterator x, std::int64_t now_ms);

  std::int64_t interval_ms_;
  std::int64_t settled_ms_;
  by_session<watch_state> watches_;
  std::map<connection_id, connection_list> lists_;
  /// It has each watch at most once.
  queue_type queue_;
};

} // namespace jindou::actors::watching
