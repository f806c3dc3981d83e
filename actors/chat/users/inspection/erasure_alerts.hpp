#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"

#include <chrono>
#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

/// Finds out why an erasure cannot finish. Pure.
namespace jindou::actors::inspection {

/// What a node knows about the progress of erasures.
struct erasure_facts {
  /// The unfinished jobs for users and groups.
  std::size_t jobs = 0;
  /// How often in a row a reader has kept erased data in the WAL.
  std::size_t blocked_checkpoints = 0;
  bool disk_is_full = false;
  bool has_corrupt_group = false;
  bool lacks_leader = false;
  /// A member that must confirm the jobs does not respond.
  bool lacks_member = false;
  /// A step of a job has failed in the last seconds.
  bool steps_fail = false;
  bool retention_is_held = false;
  /// The store and the search index have erased all that is older than this.
  std::chrono::milliseconds store_lag{0};
  std::chrono::milliseconds search_lag{0};
};

struct erasure_obstacle {
  /// The label `cause` of the metric.
  std::string_view cause;
  std::string_view text;
  bool (*applies)(const erasure_facts&);
};

/// Returns all obstacles. A cause comes before its consequences.
std::span<const erasure_obstacle> erasure_obstacles();

/// Returns the first obstacle that applies, or null.
const erasure_obstacle* erasure_obstacle_in(const erasure_facts& x);

std::vector<alert> erasure_alerts(const erasure_facts& x);

} // namespace jindou::actors::inspection
