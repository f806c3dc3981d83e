#pragma once

#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace jindou::actors::inspection {

/// True if `x` is being added, replaced or removed, or if it needs snapshots.
bool has_job(const raft_snapshot::member& x);

/// Returns "add", "replace", "remove" or "rebuild", or "" without a job.
const char* job_of(const raft_snapshot::member& x);

/// Returns what blocks the job of `x`, or "".
const std::string& blocker_of(const raft_snapshot::member& x);

/// What the recent samples say about one member.
struct member_health {
  node_id node = 0;
  /// How often the member stopped responding since this node started, and how
  /// often it did so in the last five minutes.
  std::uint64_t outages = 0, recent_outages = 0;
  /// The reason why the job of the member does not advance, or "".
  std::string stuck = {};
};

/// Compares samples of the members, to find those that fail repeatedly and
/// jobs that make no progress. Pure.
class member_trend {
public:
  /// Adds a sample, and returns one entry for each element of `members`.
  /// `now_ms` is a time on the steady clock.
  std::vector<member_health>
  add(const std::vector<raft_snapshot::member>& members, std::int64_t now_ms);

private:
  struct history {
    bool alive = false;
    std::uint64_t outages = 0;
    std::deque<std::int64_t> recent_outages_ms;
    /// The values that change when a job advances, and the time of their last
    /// change.
    std::tuple<member_state, std::uint32_t, std::uint32_t, std::uint64_t>
      progress;
    std::int64_t progress_ms = 0;

    member_health add(const raft_snapshot::member& x, std::int64_t now_ms);
  };

  std::map<node_id, history> all_;
};

} // namespace jindou::actors::inspection
