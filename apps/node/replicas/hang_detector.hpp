#pragma once

#include "messages/scheduling/run_progress.hpp"

#include <chrono>
#include <span>
#include <string>
#include <vector>

namespace jindou::app {

/// Decides whether the Raft host, the log writer or an applier hangs. A part
/// hangs if it stays in one handler without progress. A part that pauses, for
/// example for a full disk or a lagging channel, is in no handler. Pure.
class hang_detector {
public:
  using clock = std::chrono::steady_clock;
  using sample = scheduling::run_progress::sample;

  /// After this time, only a restart of the node is likely to help. A disk that
  /// fails over to another path can take several minutes.
  static constexpr std::chrono::minutes restart_time{5};

  /// The time between two calls of `look`.
  static constexpr std::chrono::seconds interval{1};

  struct part {
    std::string name;
    /// The time without progress. It is 0 below the threshold of the alert.
    std::chrono::seconds hanging{};
  };

  struct report {
    std::vector<part> parts;

    /// Names the parts that hang, for `/readyz`. Returns "" if none does.
    std::string not_ready() const;

    bool needs_restart() const;
  };

  explicit hang_detector(const std::vector<std::string>& names);

  /// Shape: `samples` has the order of the names.
  report look(std::span<const sample> samples, clock::time_point now);

private:
  struct history {
    std::string name;
    sample last = {};
    clock::duration without_progress{};
  };

  std::vector<history> parts_;
  clock::time_point looked_at_;
};

} // namespace jindou::app
