#pragma once

#include "cluster/host_options.hpp"
#include "messages/raft/raft.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// A time that means "never". It precedes every real clock value by more than
/// any timeout.
constexpr std::int64_t long_ago = INT64_MIN / 2;

/// The durations of the read lease protocol. They allow for clock rates that
/// differ by 10 % between nodes.
/// Units: ms.
struct read_lease_times {
  /// How long a read lease lasts. It must be shorter than the 950 ms for which
  /// followers refuse to vote after hearing from a leader.
  std::int64_t duration = 750;
  /// How long a leader waits after it last granted a lease to a member, before
  /// it considers that lease expired. It must be longer than a lease.
  std::int64_t silence = 1'000;
  /// A follower that takes longer than this to apply entries gets no read
  /// lease, so that changes do not wait for it.
  std::int64_t lag = 1'000;
  /// The same for a member that is reported as slow.
  std::int64_t slow_lag = 250;
};

/// A read lease: the leader's permission for a follower to use cached data for
/// a short time. The leader grants it in response to the follower's heartbeat.
struct grant {
  raft::term_t term = 0;
  /// The lease becomes valid when the follower has applied this index.
  raft::log_index commit = 0;
  /// The lease ends this long after the follower sent its heartbeat. 0 means
  /// that no lease is granted.
  std::int64_t ms = 0;
  /// A bit mask of the members whose read leases have expired. A write normally
  /// waits until every member has applied it, but need not wait for these. They
  /// get no new lease before they have applied `commit`.
  std::uint8_t excused = 0;
  /// The log index up to which changes are visible on all nodes, as far as the
  /// leader knows. Members that are not connected to each other can learn this
  /// only from the leader.
  raft::log_index visible_index = 0;
};

/// The read lease of one Raft group. It tracks until when this node may use
/// cached data without asking the leader, and up to which log index changes are
/// visible on all nodes. See docs/adr/0008-read-lease.md.
///
/// The leader's lease starts at the send time of its last heartbeat that a
/// majority has confirmed. The leader grants the remaining time to its
/// followers. At least one voter of the next leader confirmed that heartbeat
/// before it voted. All leases from earlier terms have therefore ended
/// `silence` ms after an election. This makes it safe for a lease to outlast
/// its term.
class read_lease {
public:
  /// Starts with voters at the first `members` places.
  read_lease(std::size_t members, member_place self,
             read_lease_times times = {});

  /// The members of a Raft group, as bit masks of their places.
  struct seats {
    std::uint8_t voters = 0;
    /// The members that can hold a lease, and that a change must wait for.
    std::uint8_t readers = 0;
    /// The number of voters, including those whose place is unknown.
    std::size_t voter_count = 0;
  };

  /// Sets the current members. A leader removes a member only after `expired`
  /// is true for it, so a former member never holds a lease.
  void seat(seats x) {
    seats_ = x;
  }

  /// Forgets the progress at a place, because another replica now has it.
  void forget(member_place who);

  // -- leader only ------------------------------------------------------------

  /// Records that this node won the election for `term` at or before `now`.
  /// Further calls for the same term have no effect.
  void lead(raft::term_t term, std::int64_t now);

  /// Records that a follower has confirmed, in the current term, the heartbeat
  /// that was sent at time `sent`.
  void answered(member_place from, std::int64_t sent);

  /// Returns the end of the leader's own lease. No other leader can be elected
  /// before that time, except through a leadership transfer.
  std::int64_t leader_lease_end() const;

  /// Extends this node's read lease while it is the leader. Also lets the
  /// entries up to `commit` count as visible on all nodes without waiting for
  /// members whose leases have expired.
  void renew(raft::log_index commit, std::int64_t now);

  /// Returns the read lease that this leader grants to member `to`. The last
  /// heartbeat of that member arrived at or before the time `heard`.
  grant give(member_place to, raft::log_index commit, std::int64_t heard,
             std::int64_t now, bool is_slow = false);

  /// True if all leases that any leader has granted to member `who` have ended.
  /// Without a place, the member has got no lease in the current term.
  bool expired(std::optional<member_place> who, std::int64_t now) const;

  // -- all members ------------------------------------------------------------

  /// Accepts the read lease `x`, which the leader granted in response to the
  /// heartbeat that this node sent at time `sent`. `term` is this node's
  /// current term.
  void take(const grant& x, raft::term_t term, std::int64_t sent);

  /// Records that member `who` has applied `index`. `who` can be this node or a
  /// peer.
  void applied(member_place who, raft::log_index index);

  /// Returns the time at which this node's read lease ends.
  std::int64_t until() const {
    return until_;
  }

  /// Returns the log index up to which changes are visible on all nodes. No
  /// member reads older state, now or later.
  raft::log_index visible_index() const;

  /// Returns the fields that determine the future behaviour. Tests that explore
  /// all possible states use them to recognise a state they have seen.
  auto state() const {
    return std::tie(members_, pending_, until_, term_);
  }

private:
  struct of_member {
    raft::log_index applied = 0;
    raft::log_index visible_index = 0;
    // Only a leader uses the following fields. They are reset in each term.
    std::int64_t answered = long_ago;
    // The latest time at which a lease granted to this member can have started.
    std::int64_t granted_at = long_ago;
    // The commit index that this member must apply next, and the time at which
    // the leader sent it. They measure how long the member lags.
    raft::log_index owed = 0;
    std::int64_t owed_since = 0;

    auto state() const {
      return std::tie(applied, visible_index, answered, granted_at, owed,
                      owed_since);
    }
  };

  /// Returns a bit mask of the peers whose leases have certainly expired.
  std::uint8_t expired_members(std::int64_t now) const;

  /// Lets the entries up to `index` count as visible on the members in the bit
  /// mask `who`, so that writes do not wait for these members to apply them.
  void excuse(std::uint8_t who, raft::log_index index);

  read_lease_times times_;
  member_place self_;
  seats seats_;
  std::array<of_member, cluster_members_max> members_;
  std::int64_t elected_at_ = long_ago;
  /// The leases that are not valid yet. Each has the index that must be applied
  /// first, and its end time.
  std::vector<std::pair<raft::log_index, std::int64_t>> pending_;
  std::int64_t until_ = long_ago;
  raft::term_t term_ = 0; // The last term in which this node was the leader.
};

} // namespace jindou::cluster
