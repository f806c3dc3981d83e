#pragma once

#include "messages/log/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/raft/cache_validity.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>

namespace jindou::actors {

class session_table;

/// Closes the sessions that a cluster member must not keep. When an applied
/// command revokes access (a new master token, a logout or a ban), it closes
/// the affected sessions. This works through the log, so it does not depend on
/// which node got the request or which links are up. It also closes all
/// sessions while this node does not serve clients.
class evictions {
public:
  evictions(std::shared_ptr<const session_table> sessions,
            std::shared_ptr<const cache_validity> node, metrics_ptr stats);

  /// Closes the sessions whose access the applied command `x` revokes. Call it
  /// on the applier's thread, before the applier handles another read. At that
  /// time, no session that uses the new token can be in the session table.
  void on_applied(const command::any& x);

  /// Returns a counter that increases just before `on_applied` closes sessions
  /// of `uid`. It rarely changes otherwise. To detect a concurrent eviction, a
  /// login reads it before it fetches the user's view, and again when its
  /// session is in the session table.
  std::uint32_t count_of(std::string_view uid) const;

  /// Closes all sessions if this node does not serve clients. Only one thread
  /// may call it at a time.
  void on_tick(std::int64_t steady_ms);

private:
  std::shared_ptr<const session_table> sessions_;
  std::shared_ptr<const cache_validity> validity_;
  metrics_ptr stats_;
  /// The counters for `count_of`, indexed by the hash of the uid. Slot versions
  /// cannot be used instead, because a long list change increases them all the
  /// time.
  std::array<std::atomic<std::uint32_t>, 4'096> counts_{};
  std::int64_t next_walk_ms_ = INT64_MIN;
};

} // namespace jindou::actors
