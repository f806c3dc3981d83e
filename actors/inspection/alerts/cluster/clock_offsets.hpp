#pragma once

#include "actors/inspection/alerts/alert_table.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <span>

namespace jindou::actors::inspection {

/// A clock that is off by more than this raises an alert.
constexpr std::int64_t clock_offset_ms_max
  = std::int64_t{alert_rows::clock_offset.threshold} * 1'000;

/// How far the clock of a member is ahead, as alerts and metrics report it.
struct clock_offset {
  std::int64_t ms = 0;
  /// The member with whose clock it is compared, or 0 for the cluster time.
  node_id from = 0;
};

/// Compares the clock of `x` with the cluster time. If that time fits at most
/// half of the members that respond, it can itself be wrong. Then `x` is
/// compared with the member that differs most from it. Pure.
clock_offset clock_offset_among(std::span<const raft_snapshot::member> all,
                                const raft_snapshot::member& x);

} // namespace jindou::actors::inspection
