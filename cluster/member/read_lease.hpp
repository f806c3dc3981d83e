#pragma once

#include "cluster/host_options.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// Earlier than any time of a node, by more than any wait.
constexpr std::int64_t long_ago = INT64_MIN / 2;

/// Units: ms, by clocks whose rates may be off by 10 %.
struct read_lease_times {
  /// Ends before the 950 ms for which a follower has promised its vote.
  std::int64_t lease = 750;
  /// Outlasts a lease.
  std::int64_t silence = 1'000;
  /// Who applies later than this gets no trust, so that nobody waits for it.
  std::int64_t lag = 1'000;
};

/// What a ready leader answers to a beat.
struct grant {
  raft::term_t term = 0;
  /// Trust begins when this is applied...
  raft::log_index commit = 0;
  /// ...and ends so long after the beat was sent.
  std::int64_t ms = 0;
  /// Members, a bit each, that have no trust without `commit`.
  std::uint8_t excused = 0;
  /// As the leader knows it, for members that do not hear each other.
  raft::log_index in_force = 0;
};

/// Until when this node may use its cached views of one group, and up to which
/// index no other node can use older ones.
///
/// A leader's lease runs from the last beat that a majority has answered, and
/// it lends what is left of it. Some voter of the next leader gave that answer
/// before its vote, so all trust from earlier terms is over when `silence` has
/// passed since the election. Trust may therefore outlive the term that gave
/// it.
class read_lease {
public:
  read_lease(std::size_t members, member_place self,
             read_lease_times times = {});

  // -- of a leader ------------------------------------------------------------

  /// The votes of `term` are complete, now or before. Only the first counts.
  void lead(raft::term_t term, std::int64_t now);

  /// A follower has answered, in this term, a beat that left at `sent`.
  void answered(member_place from, std::int64_t sent);

  /// Until when nobody else can be elected, unless the lead is transferred.
  std::int64_t lease() const;

  /// Lets a ready leader trust itself, and stop waiting for who has no trust.
  void renew(raft::log_index commit, std::int64_t now);

  /// Returns a ready leader's answer to a beat that had come by `heard`.
  grant give(member_place to, raft::log_index commit, std::int64_t heard,
             std::int64_t now);

  // -- of everybody -----------------------------------------------------------

  /// Takes the answer to a beat that left at `sent`; `term` is the own.
  void take(const grant& x, raft::term_t term, std::int64_t sent);

  /// A member, this one or another, has applied `index`.
  void applied(member_place who, raft::log_index index);

  std::int64_t until() const {
    return until_;
  }

  /// No member uses a view that is older than this index, or ever will.
  raft::log_index in_force() const;

  /// All that decides what it does, for a search.
  auto state() const {
    return std::tie(members_, pending_, until_, term_);
  }

private:
  struct of_member {
    raft::log_index applied = 0;
    raft::log_index in_force = 0;
    // The rest is a leader's, for one term.
    std::int64_t answered = long_ago;
    std::int64_t trusted = long_ago; // no trust of it counts from later
    raft::log_index owed = 0;
    std::int64_t owed_since = 0;

    auto state() const {
      return std::tie(applied, in_force, answered, trusted, owed, owed_since);
    }
  };

  std::uint8_t untrusted(std::int64_t now) const;
  void excuse(std::uint8_t who, raft::log_index index);

  read_lease_times times_;
  member_place self_;
  std::vector<of_member> members_;
  /// Trust that waits for an index to be applied.
  std::vector<std::pair<raft::log_index, std::int64_t>> pending_;
  std::int64_t until_ = long_ago;
  raft::term_t term_ = 0; // the last that it led
};

} // namespace jindou::cluster
