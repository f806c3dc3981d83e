#pragma once

#include "messages/catalog/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/raft/cache_validity.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>

namespace jindou::actors {

class session_table;

/// Closes the client sessions that a cluster member must not keep. A Raft
/// command can revoke a user's access: a new token for a master device, a
/// logout, an erasure or a ban. Each node closes the affected sessions when it
/// applies the command. So it does not matter which node got the request or
/// which links are up. The class also closes all sessions while this node does
/// not serve clients.
class evictions {
public:
  evictions(std::shared_ptr<const session_table> sessions,
            std::shared_ptr<const cache_validity> node, metrics_ptr stats);

  /// Closes the sessions whose access the applied Raft command `x` revokes.
  /// Call it on the thread that applies commands, before that thread handles
  /// another read. This ensures that no session has logged in with the new
  /// token yet, so only old sessions are closed.
  void on_applied(const command::any& x);

  /// Makes the next tick close all sessions. Call it when a snapshot has
  /// replaced a replica, because it can contain revocations that `on_applied`
  /// has never seen.
  void on_replaced() {
    missed_commands_ = true;
  }

  /// Returns a counter with which a login detects that the user's access was
  /// revoked during the login. The counter increases just before `on_applied`
  /// closes sessions of `uid`, and rarely changes otherwise. A login reads it
  /// before it loads the user's data, and again after its session is in the
  /// session table.
  std::uint32_t count_of(std::string_view uid) const;

  /// Closes all sessions if this node does not serve clients. Only one thread
  /// may call it at a time.
  void on_tick(std::int64_t steady_ms);

private:
  std::shared_ptr<const session_table> sessions_;
  std::shared_ptr<const cache_validity> validity_;
  metrics_ptr stats_;
  /// The counters that `count_of` returns, indexed by the hash of the uid. The
  /// existing version number of each slot (a part of the key space) is no
  /// substitute, because a long change to a uid list increases it all the time.
  std::array<std::atomic<std::uint32_t>, 4'096> counts_{};
  std::atomic<bool> missed_commands_{false};
  std::int64_t next_walk_ms_ = INT64_MIN;
};

} // namespace jindou::actors
