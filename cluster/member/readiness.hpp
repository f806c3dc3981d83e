#pragma once

#include "cluster/member/read_lease.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::cluster {

/// Whether a member serves clients, and what keeps it from being ready. It
/// bears with an election, and sends its clients away from what lasts longer.
class readiness {
public:
  /// How one group stands.
  struct sample {
    bool aside = false;
    bool learner = false;
    bool sole_voter = false;
    bool has_leader = false;
    bool has_read_lease = false;
    /// As the leader has named it.
    raft::log_index commit = 0;
    raft::log_index applied = 0;
  };

  explicit readiness(std::size_t groups) : groups_(groups) {
    // nop
  }

  void note(group_id group, const sample& x, std::int64_t now);

  /// Draws the conclusions, when all groups were noted.
  void judge(std::int64_t now);

  bool serves() const {
    return serves_;
  }

  std::size_t ready_groups() const {
    return ready_;
  }

  /// Says whether the node serves without this group, which has had no leader
  /// for longer than any request would wait.
  bool given_up(group_id group) const;

  /// As in `raft_snapshot`.
  std::string not_ready() const;

private:
  enum class lack : std::uint8_t { none, aside, learner, leader, entries };

  struct of_group {
    sample last;
    std::int64_t trusted_at = long_ago;
    raft::log_index named = 0;
    std::int64_t named_at = 0;
    bool behind = false;
  };

  lack lack_of(const of_group& x) const;

  std::vector<of_group> groups_;
  std::int64_t now_ = 0;
  std::int64_t started_at_ = long_ago;
  std::int64_t mostly_trusted_at_ = long_ago;
  std::size_t ready_ = 0;
  bool serves_ = false;
};

} // namespace jindou::cluster
