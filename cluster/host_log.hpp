#pragma once

#include "cluster/host_output.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <string>

namespace jindou::cluster {

/// Logs the state of a cluster member for the operator. One line covers all
/// groups. Changes of leaders and of missing members are logged only after they
/// have lasted for half a second.
class host_log {
public:
  /// Logs the changes since the last call. `serves` is true if the node accepts
  /// clients. `full` is true if the store accepts no new entries.
  /// Units: `now` in ms, by a monotonic clock.
  void note(const raft_snapshot& x, bool serves, bool full, std::int64_t now);

  static void note(const host_alarm& x);

private:
  /// A status text that can change quickly and is logged only when it is
  /// stable.
  struct topic {
    /// Returns true once for each new text that has stayed unchanged for half a
    /// second.
    bool settles(const std::string& text, std::int64_t now);

    std::string seen, logged;
    std::int64_t since = 0;
  };

  void note_members(const raft_snapshot& x);

  topic leaders_, missing_;
  std::uint64_t list_version_ = 0;
  feature_level level_ = 0;
  bool bootstrapping_ = false;
  bool serves_ = false;
  bool clock_ahead_ = false;
};

} // namespace jindou::cluster
