#pragma once

#include "cluster/raft/config.hpp"
#include "cluster/raft/replica.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstdint>
#include <tuple>
#include <vector>

namespace jindou::raft {

/// When a replica may vote, and when it campaigns. It outlasts roles and terms.
class election_timer {
public:
  /// Starts with a promise: one may have been given just before a crash.
  explicit election_timer(const config& cfg);

  void tick();

  /// Draws a new election timeout.
  void restart(const timeouts& ticks);

  /// Restarts, and promises the leader to elect nobody else for a while.
  void promise(const timeouts& ticks);

  bool promised() const {
    return promise_left_ > 0;
  }

  bool expired() const {
    return timeout_left_ == 0;
  }

  /// See `core::state`. Without the generator: a search fixes the timeouts.
  auto state() const {
    return std::tie(promise_left_, timeout_left_);
  }

private:
  std::uint64_t random_;
  unsigned promise_left_ = 0;
  unsigned timeout_left_ = 0;
};

/// What a candidate asks for.
enum class ballot : std::uint8_t {
  pre_vote, ///< changes nothing anywhere: who cannot win disturbs nobody
  vote,     ///< in a new term
  transfer, ///< a vote on the leader's wish
};

/// The role that collects the answers to one ballot.
class candidate {
public:
  /// Asks the other voters. Unless it is a pre-vote, begins the next term.
  candidate(replica& self, ballot kind);

  /// Counts a `voted` or `pre_voted`, if it is a yes to this ballot.
  void count(const replica& self, const message& x);

  /// Says whether a majority agrees and the own vote is durable.
  bool won(const replica& self) const;

  bool pre_voting() const {
    return pre_voting_;
  }

  /// See `core::state`.
  auto state() const {
    return std::tie(pre_voting_, granted_);
  }

private:
  bool pre_voting_;
  std::vector<replica_id> granted_;
};

/// Tells a candidate whether it would get the vote.
void answer_pre_vote(replica& self, const message& x);

/// Answers a candidate of this term; returns whether it got the vote. Guests
/// vote, too: the candidate may know of a founding that they have missed.
bool answer_vote(replica& self, const message& x);

} // namespace jindou::raft
