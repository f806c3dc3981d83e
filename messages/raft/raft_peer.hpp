#pragma once

#include "messages/raft/raft.hpp"

#include <cstdint>
#include <vector>

/// The messages between the replicas of one Raft group. Any of them may be
/// lost, duplicated or reordered.
namespace jindou::raft {

/// A Raft request or response. Fields that its `kind` does not use keep their
/// default values.
struct message {
  enum class what : std::uint8_t {
    /// The leader sends its `commit` index and `entries`. The entry before them
    /// has `index` and `log_term`.
    append,
    append_ok, ///< The sender has the leader's log on disk up to `index`.
    /// The sender rejects an append, because its log does not match at `index`.
    /// The leader should retry after the entry (`hint`, `log_term`), or after
    /// the sender's `commit` index.
    append_no,
    /// Asks whether the receiver would vote for a candidate whose last entry
    /// has `index` and `log_term`.
    pre_vote,
    pre_voted, ///< The response to `pre_vote`, with the result in `granted`.
    /// Requests a real vote. It uses the fields of `pre_vote`, and `transfer`.
    vote,
    voted, ///< The response to `vote`, with the result in `granted`.
    /// The leader asks the receiver to start an election immediately and take
    /// over the leadership.
    timeout_now,
  };
  what kind = what::append;
  replica_id from = 0, to = 0;
  /// The sender's term. In a pre-vote request, and in a response that grants
  /// it, this is the term that the election would start.
  term_t term = 0;
  log_index index = 0;
  log_index hint = 0;
  term_t log_term = 0;
  log_index commit = 0;
  bool granted = false;
  /// True if the leader has requested this election to transfer its leadership.
  /// Voters then vote even if they have recently heard from a leader.
  bool transfer = false;
  std::vector<entry> entries{};
};

/// The Raft state of one group in a heartbeat. Each node sends a heartbeat to
/// every other node on every second tick. It serves as both the heartbeat and
/// the heartbeat response of standard Raft, and it never waits for the disk.
struct heartbeat_row {
  term_t term = 0;
  /// The sender's own id if it is the leader. Otherwise the leader that has
  /// recently contacted the sender, or 0.
  replica_id leader = 0;
  /// Set by a follower: the index up to which it has the leader's log on disk.
  log_index match = 0;
  /// Set by a leader: its commit index.
  log_index commit = 0;
};

} // namespace jindou::raft
