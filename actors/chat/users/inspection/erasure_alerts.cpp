#include "actors/chat/users/inspection/erasure_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <algorithm>
#include <string>

namespace jindou::actors::inspection {

namespace {

/// The node's own short reads can block a single checkpoint.
constexpr std::size_t blocked_checkpoints_min = 3;

/// An idle node erases every few seconds.
constexpr std::chrono::seconds usual_erasure_lag_max{30};

/// The first erasure in a large store takes many minutes.
constexpr std::chrono::hours slow_erasure_lag{1};

/// Only a reader counts without a job. It also keeps recalled messages on the
/// disk, and no other alert reports it.
constexpr erasure_obstacle all_erasure_obstacles[]{
  {"reader",
   "a read transaction keeps erased data in store.db-wal. Stop the other "
   "program that reads store.db, such as Litestream or sqlite3",
   [](const erasure_facts& x) {
     return x.blocked_checkpoints >= blocked_checkpoints_min;
   }},
  {"disk_full", "the disk is full",
   [](const erasure_facts& x) { return x.jobs > 0 && x.disk_is_full; }},
  {"corrupt_group", "a Raft group is corrupt on this node",
   [](const erasure_facts& x) { return x.jobs > 0 && x.has_corrupt_group; }},
  {"absent_member",
   "a cluster member is absent, and must confirm each erasure. Start it, or "
   "remove it from the cluster",
   [](const erasure_facts& x) { return x.jobs > 0 && x.lacks_member; }},
  {"no_leader", "a Raft group has no leader",
   [](const erasure_facts& x) { return x.jobs > 0 && x.lacks_leader; }},
  {"failing_step", "a step keeps failing. Run `services` to see its error",
   [](const erasure_facts& x) { return x.jobs > 0 && x.steps_fail; }},
  {"retention_held",
   "the removal of messages waits for a webhook or a cluster member",
   [](const erasure_facts& x) {
     return x.jobs > 0 && x.retention_is_held
            && x.store_lag > usual_erasure_lag_max;
   }},
  {"search_index",
   "the search index is being built, cannot be written, or is read by another "
   "program",
   [](const erasure_facts& x) {
     return x.jobs > 0 && x.search_lag > usual_erasure_lag_max;
   }},
  {"backlog",
   "this node is more than an hour behind with overwriting removed data. "
   "Raise retention.delete-rate",
   [](const erasure_facts& x) {
     return x.jobs > 0 && x.store_lag > slow_erasure_lag;
   }},
};

} // namespace

std::span<const erasure_obstacle> erasure_obstacles() {
  return all_erasure_obstacles;
}

const erasure_obstacle* erasure_obstacle_in(const erasure_facts& x) {
  const auto all = erasure_obstacles();
  const auto found = std::ranges::find_if(
    all, [&x](const erasure_obstacle& one) { return one.applies(x); });
  return found == all.end() ? nullptr : &*found;
}

std::vector<alert> erasure_alerts(const erasure_facts& x) {
  const auto* why = erasure_obstacle_in(x);
  if (why == nullptr)
    return {};
  return {{alert_rows::erasure_blocked.name, "erasure",
           "an erasure cannot finish, because " + std::string{why->text}}};
}

} // namespace jindou::actors::inspection
