#pragma once

#include "cluster/host_output.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <string>

namespace jindou::cluster {

/// Tells an operator how a member stands: one line for all groups, and only
/// when a change has lasted.
class host_log {
public:
  /// Logs what has changed; `full`: the store takes no entries.
  /// Units: `now` in ms by a steady clock.
  void note(const raft_snapshot& x, bool serves, bool full, std::int64_t now);

  static void note(const host_alarm& x);

private:
  /// A sentence that may change many times before it is worth a line.
  struct topic {
    /// Returns true once for each text that has stayed for half a second.
    bool settles(const std::string& text, std::int64_t now);

    std::string seen, told;
    std::int64_t since = 0;
  };

  topic leaders_, missing_;
  bool unfounded_ = false;
  bool serves_ = false;
  bool clock_ahead_ = false;
};

} // namespace jindou::cluster
