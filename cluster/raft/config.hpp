#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::raft {

/// The size limits of one Raft core. A single entry is always allowed, even if
/// it is larger than a limit.
struct core_limits {
  /// The maximum size of all entries that are proposed but not yet applied.
  /// Further proposals are rejected with `refused::too_much`.
  std::size_t unapplied_bytes_max = 16 << 20;
  /// The maximum size of the applied entries that stay in memory for peers that
  /// lag behind.
  std::size_t cache_bytes_max = 256 << 10;
  /// The maximum size of the entries in one append message.
  std::size_t append_bytes_max = 256 << 10;
  /// The send window: the leader sends at most this many bytes and append
  /// messages to one peer before the peer acknowledges them.
  std::size_t window_bytes_max = 1 << 20;
  std::size_t window_appends_max = 64;
};

/// The timeouts of one Raft replica. Agreement on the log does not depend on
/// them. Only the safety of read leases depends on one of them, the vote delay
/// `promise`.
/// Units: ticks of 50 ms.
struct timeouts {
  /// The vote delay. After a message from a leader, or after its own start, a
  /// replica votes for no candidate for this long. 21 ticks last at least 950
  /// ms, even if two ticks arrive together.
  unsigned promise = 21;
  /// The election timeout is chosen at random from this range. A voter starts
  /// an election when it has had no leader for that long.
  unsigned election_min = 21, election_max = 40;
  /// A leader steps down if no quorum has responded to it for this long.
  unsigned quorum = 20;
  /// The disk counts as hanging if a write job has not finished after this
  /// long.
  unsigned disk = 20;
  /// A leader aborts a leadership transfer that has not finished after this
  /// long.
  unsigned transfer = 20;
};

/// The identity, limits and timeouts of one Raft core.
struct config {
  group_id group = 0;
  replica_id self = 0;
  core_limits limits;
  timeouts ticks{};
  /// The seed for the random election timeouts. It is combined with `self`.
  std::uint64_t seed = 0;
};

} // namespace jindou::raft
