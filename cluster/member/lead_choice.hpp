#pragma once

#include "cluster/raft/config.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace jindou::cluster {

/// How far a member is from a majority, compared with the best member. The gap
/// between `near` and `far` keeps a member at the limit from alternately
/// getting and losing leaderships.
enum class distance : std::uint8_t {
  /// The member gives its leaderships to near members.
  far,
  /// The member keeps its leaderships, but gets none back.
  medium,
  /// The member reports no time yet.
  unknown,
  near,
};

/// Returns the time within which a member reaches a majority of `members`,
/// given the round-trip times to its peers. It is rounded to a positive
/// multiple of 10 ms, so that it rarely changes. Returns 0 if it is unknown.
std::uint16_t majority_rtt(std::vector<std::int64_t> round_trips,
                           std::size_t members);

/// Classifies a result of `majority_rtt`. `best_ms` is the lowest known result
/// of all members.
distance distance_of(std::uint16_t rtt_ms, std::uint16_t best_ms);

/// The facts about one voter that a leader uses to decide who should lead the
/// group.
struct contender {
  /// The voter's position in the order of preferred leaders. It is 0 for the
  /// member at position `group mod members`, 1 for the next member, and so on.
  std::size_t rank = 0;
  /// The number of peers that respond to this voter in time.
  std::size_t hears = 0;
  /// True if the voter is able to lead. A peer must also follow the current
  /// leader.
  bool willing = false;
  /// True if an operator has chosen this voter as the leader.
  bool wished = false;
  /// True if the voter is up to date: it has applied the recently committed
  /// entries.
  bool current = false;
  /// True if the health and the number of reachable peers have been stable for
  /// a while, for both this voter and the leader.
  bool steady = false;
  /// True if an operator has chosen this voter within the last few seconds.
  bool requested = false;
  /// True if the voter has a read lease in every group that has a leader, and
  /// receives no snapshot.
  bool ready = false;
  /// True if the voter has been up for long enough (see `lead_backoff`).
  bool proven = false;
  distance away = distance::unknown;
  /// The result of `compare_webhooks` for this voter and the leader.
  int webhooks = 0;
  /// The last two fields are known only for the leader. This one is the number
  /// of peers that `hears` lacks because their links are slow.
  std::size_t slow_links = 0;
  /// True if the voter has got the leadership within the last few seconds.
  bool is_new = false;
};

/// Returns the position in `others` of the voter that should replace `leader`,
/// or nothing if the leader should stay. A willing leader chooses only a ready
/// or requested voter. If `must_go` is true, a voter that first has to catch up
/// in this group can also be chosen.
std::optional<std::size_t> choose_successor(const contender& leader,
                                            std::span<const contender> others,
                                            bool must_go);

/// Returns the Raft timeouts for a member. `rank` is its position in the order
/// of preferred leaders. After a leader fails, the members start elections one
/// after the other, in this order. With 33 groups and random timeouts from one
/// common range, most node failures would cause a split vote in some group.
raft::timeouts timeouts_of_rank(std::size_t rank);

} // namespace jindou::cluster
