#pragma once

#include "cluster/member/reads/read_lease.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::cluster {

/// Decides whether a member accepts clients, and explains why it is not ready.
/// The member starts to accept them when it has caught up in all groups that
/// have a leader. It keeps its clients during an election, and disconnects them
/// if a problem lasts longer.
class readiness {
public:
  /// The current state of one group on this node.
  struct sample {
    bool quarantined = false;
    bool learner = false;
    /// True while the replica needs a snapshot, and for a short time after it.
    bool copying = false;
    bool sole_voter = false;
    bool has_leader = false;
    bool has_read_lease = false;
    /// The commit index that the leader has reported.
    raft::log_index commit = 0;
    raft::log_index applied = 0;
  };

  explicit readiness(std::size_t groups) : groups_(groups) {
    // nop
  }

  void note(group_id group, const sample& x, std::int64_t now);

  /// Updates the readiness of the node. Call this after `note` was called for
  /// every group.
  void judge(std::int64_t now);

  bool serves() const {
    return serves_;
  }

  std::size_t ready_groups() const {
    return ready_;
  }

  /// True if the node no longer waits for Raft group `group` and serves clients
  /// without it. This happens if the group is quarantined, or has had no leader
  /// for longer than the request timeout.
  bool given_up(group_id group) const;

  /// Returns a text that explains why the node is not ready. It is empty if the
  /// node is ready.
  std::string not_ready() const;

private:
  enum class lack : std::uint8_t {
    none,
    quarantined,
    snapshot,
    learner,
    leader,
    entries
  };

  struct of_group {
    sample last;
    std::int64_t lease_held_at = long_ago;
    raft::log_index named = 0;
    std::int64_t named_at = 0;
    bool behind = false;
  };

  lack lack_of(const of_group& x) const;

  std::vector<of_group> groups_;
  std::int64_t now_ = 0;
  std::int64_t started_at_ = long_ago;
  std::int64_t most_leases_held_at_ = long_ago;
  std::size_t ready_ = 0;
  bool serves_ = false;
};

} // namespace jindou::cluster
