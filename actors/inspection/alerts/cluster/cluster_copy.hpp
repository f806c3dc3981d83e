#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <vector>

/// The off-site copies of a cluster, as the profiles of its members report
/// them. Pure.
namespace jindou::actors::inspection {

/// The most complete copy that any member has written.
struct cluster_copy {
  /// It is 0 if no member is known to have `backup.url`.
  node_id node = 0;
  /// The cluster is safe up to this time, or it is 0. Units: ms since 1970.
  std::uint64_t until_ms = 0;
  /// True if no member with `backup.url` responds.
  bool is_gone = false;
};

/// A member that has started after the loss of the uploading one learns of it
/// from the others.
cluster_copy cluster_copy_of(const raft_snapshot& x);

std::vector<alert> gone_offsite_member(const raft_snapshot& x);

} // namespace jindou::actors::inspection
