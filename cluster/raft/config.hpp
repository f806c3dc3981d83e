#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::raft {

/// Bounds of one core. A single entry passes each of them.
struct core_limits {
  /// Bytes proposed and not yet applied; beyond it `refused::too_much`.
  std::size_t unapplied_bytes_max = 16 << 20;
  /// Bodies of applied entries kept for peers that are behind.
  std::size_t cache_bytes_max = 256 << 10;
  /// Entries in one append.
  std::size_t append_bytes_max = 256 << 10;
  /// Sent to one peer and not acknowledged.
  std::size_t window_bytes_max = 1 << 20;
  std::size_t window_appends_max = 64;
};

/// How long a core waits. Agreement depends on none of it; a leader's lease
/// depends on `promise`. Units: ticks of 50 ms.
struct timeouts {
  /// Who has heard a leader, or started, votes for nobody for this long: at
  /// least 950 ms, also when two ticks come at once.
  unsigned promise = 21;
  /// Without a leader a voter campaigns after a time drawn from this range.
  unsigned election_min = 21, election_max = 40;
  /// A leader steps down when no quorum has answered for this long.
  unsigned quorum = 20;
  /// A disk hangs when a job has taken this long.
  unsigned disk = 20;
  /// A transfer of the lead is given up.
  unsigned transfer = 20;
};

/// Who a core is and what it keeps to.
struct config {
  group_id group = 0;
  replica_id self = 0;
  core_limits limits;
  timeouts ticks{};
  /// With `self`, decides the election timeouts.
  std::uint64_t seed = 0;
};

} // namespace jindou::raft
