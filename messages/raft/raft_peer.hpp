#pragma once

#include "messages/raft/raft.hpp"

#include <cstdint>
#include <vector>

/// What the replicas of one group say to each other. All of it may be lost,
/// repeated and reordered.
namespace jindou::raft {

/// A request or an answer. Fields that its kind does not name stay empty.
struct message {
  enum class what : std::uint8_t {
    append,      ///< `entries` follow (`index`, `log_term`); `commit`
    append_ok,   ///< the sender's disk has the leader's log up to `index`
    append_no,   ///< no match at `index`; try (`hint`, `log_term`) or `commit`
    pre_vote,    ///< would you vote for a log that ends (`index`, `log_term`)?
    pre_voted,   ///< `granted`
    vote,        ///< as `pre_vote`, in earnest; `transfer`
    voted,       ///< `granted`
    timeout_now, ///< the leader asks the receiver to succeed it
  };
  what kind = what::append;
  replica_id from = 0, to = 0;
  /// The sender's; in a pre-vote and its grant, the term that would begin.
  term_t term = 0;
  log_index index = 0;
  log_index hint = 0;
  term_t log_term = 0;
  log_index commit = 0;
  bool granted = false;
  /// The leader has asked for this election: promises to it do not bind.
  bool transfer = false;
  std::vector<entry> entries{};
};

/// One group's share of the beat that each node sends to each other every
/// second tick. It is heartbeat and answer in one, and waits for no disk.
struct heartbeat_row {
  term_t term = 0;
  /// The sender if it leads, else the leader that it has heard lately, or 0.
  replica_id leader = 0;
  /// Of a follower: what an `append_ok` could say now.
  log_index match = 0;
  /// Of a leader.
  log_index commit = 0;
};

} // namespace jindou::raft
