#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

/// Derives one time from the wall clocks of all members, so that the wrong
/// clocks of a minority affect no timestamp, message id or retention decision.
/// Units: all times are ms since 1970.
namespace jindou::cluster {

/// Two clocks agree if they differ by at most this much.
constexpr std::int64_t clock_difference_ms_max = 60'000;

/// What a peer's wall clock shows now, according to its last heartbeat. It is a
/// range, because the delay of that heartbeat is not known exactly.
struct peer_clock {
  std::int64_t earliest = 0, latest = 0;
  /// False if the peer has stopped responding since that heartbeat.
  bool alive = false;

  /// Returns `time` if the clock can show that time, and otherwise the best
  /// estimate of what it shows.
  std::int64_t compared_with(std::int64_t time) const;
};

struct cluster_time {
  std::uint64_t now = 0;
  /// True if a majority of the members responds, and their clocks agree with
  /// `now`. Only then may messages be removed by age.
  bool agreed = false;
  /// The same, but the last known clocks of members that are down count too.
  bool has_majority = false;
};

/// Returns the median of the clocks. That is exactly `own` if this node's clock
/// is right. Peers that are down count too, so that a crash does not make a
/// wrong clock look right.
///
/// If no majority of `members` agrees, the result is the earliest clock that is
/// not before `log_time`, the newest time in this node's logs.
cluster_time cluster_time_of(std::int64_t own,
                             std::span<const peer_clock> peers,
                             std::size_t members, std::int64_t log_time);

} // namespace jindou::cluster
