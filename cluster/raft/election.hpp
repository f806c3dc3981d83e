#pragma once

#include "cluster/raft/config.hpp"
#include "cluster/raft/replica.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstdint>
#include <tuple>
#include <vector>

namespace jindou::raft {

/// Tracks two timers of a replica: the election timeout, and the vote delay,
/// during which the replica refuses to vote because it has recently heard from
/// a leader. Both keep running when the role or the term changes.
class election_timer {
public:
  /// A new replica refuses to vote for a full vote delay, because it may have
  /// confirmed a leader's heartbeat just before a crash.
  explicit election_timer(const config& cfg);

  void tick();

  /// Starts a new election timeout of random length.
  void restart(const timeouts& ticks);

  /// Starts the vote delay and a new election timeout. During the vote delay,
  /// the replica does not help to replace the current leader.
  void promise(const timeouts& ticks);

  bool promised() const {
    return promise_left_ > 0;
  }

  bool expired() const {
    return timeout_left_ == 0;
  }

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`). The random generator is left out, because these
  /// tests use fixed timeouts.
  auto state() const {
    return std::tie(promise_left_, timeout_left_);
  }

private:
  std::uint64_t random_;
  unsigned promise_left_ = 0;
  unsigned timeout_left_ = 0;
};

/// The kind of vote that a candidate requests.
enum class ballot : std::uint8_t {
  /// A trial vote that changes no state, so that a replica that cannot win does
  /// not disrupt the group.
  pre_vote,
  vote, ///< A real vote in a new term.
  /// A real vote that the leader has requested in order to transfer its
  /// leadership.
  transfer,
};

/// The candidate role. It requests and counts the votes of one election or
/// pre-vote.
class candidate {
public:
  /// Sends a vote request to each other voter. Unless `kind` is a pre-vote, the
  /// replica also enters the next term and votes for itself.
  candidate(replica& self, ballot kind);

  /// Counts the response `x` to a vote or pre-vote request, if `x` grants the
  /// vote that this candidate currently asks for.
  void count(const replica& self, const message& x);

  /// True if a majority has granted the request and the candidate's own term
  /// and vote are durable.
  bool won(const replica& self) const;

  bool pre_voting() const {
    return pre_voting_;
  }

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(pre_voting_, granted_);
  }

private:
  bool pre_voting_;
  std::vector<replica_id> granted_;
};

/// Replies to a pre-vote request. The reply says whether this replica would
/// vote for the candidate.
void answer_pre_vote(replica& self, const message& x);

/// Replies to a vote request of the current term. Returns true if the vote was
/// granted. Learners also vote, because the candidate's log may already have
/// the entry that makes them voters.
bool answer_vote(replica& self, const message& x);

} // namespace jindou::raft
