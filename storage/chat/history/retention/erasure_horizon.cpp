#include "storage/chat/history/retention/erasure_horizon.hpp"

#include "messages/basics/try.hpp"
#include "storage/schema/replica_rows.hpp"
#include "storage/snapshots/unused_reps.hpp"
#include "storage/state/formats/deletion_mark.hpp"

#include <algorithm>

namespace jindou::storage {

void erasure_horizon::observe(std::int64_t now_ms, const replicas& all) {
  deletions_ = 0;
  for (const auto& [group, x] : all)
    deletions_ += x.deleted + std::min(x.deleted, x.trimmed);
  if (!advance(all))
    return;
  candidate_ms_ = now_ms;
  saved_ = false;
  aim_at(&replica_progress::awaited, all);
  advance(all);
}

/// Returns true if the candidate has reached all of its goals.
bool erasure_horizon::advance(const replicas& all) {
  if (candidate_ms_ == listed_to_ms_)
    return true;
  if (!saved_ && has_reached(&replica_progress::saved, all)) {
    saved_ = true;
    aim_at(&replica_progress::trim_goal, all);
  }
  if (!saved_ || !has_reached(&replica_progress::trimmed, all))
    return false;
  listed_to_ms_ = candidate_ms_;
  return true;
}

void erasure_horizon::aim_at(field goal, const replicas& all) {
  goals_.clear();
  for (const auto& [group, x] : all)
    goals_[group] = x.*goal;
}

bool erasure_horizon::has_reached(field progress, const replicas& all) const {
  return std::ranges::all_of(all, [&](const auto& x) {
    auto goal = goals_.find(x.first);
    return goal == goals_.end() || x.second.*progress >= goal->second;
  });
}

result<erasure_horizon::replicas> read_progress(connection& db,
                                                const store_health& health) {
  erasure_horizon::replicas res;
  statement rows{db, "SELECT grp, applied, hidden_at, keep_from, "
                     "coalesce((SELECT CAST(value AS INTEGER) FROM control "
                     "WHERE rep = cut.rep AND name = ?), 0) "
                     "FROM replica JOIN cut USING(rep) WHERE state = 1"};
  rows.bind(deletion_mark_name);
  auto index_in = [&rows](int column) {
    return static_cast<raft::log_index>(rows.integer(column));
  };
  TRY(rows.each([&] {
    auto group = static_cast<group_id>(rows.integer(0));
    cut_row saved;
    saved.hidden_at = index_in(2);
    if (group < health.awaited.size() && !health.damaged(group))
      res[group]
        = {health.awaited[group], index_in(1),
           std::max(saved.trim_goal(), index_in(4)), index_in(3), index_in(4)};
  }));
  return res;
}

result<bool> has_released_rows(connection& db, const store_health& health) {
  // The trims come first: a state checkpoint moves their rows to the list.
  TRY(all, read_progress(db, health));
  for (const auto& [group, x] : all)
    if (health.trimmed[group] > x.trimmed)
      return true;
  TRY(listed, db.number("SELECT EXISTS (SELECT 1 FROM erasure)"));
  TRY(replaced, read_unused_reps(db));
  return listed != 0 || !replaced.empty();
}

} // namespace jindou::storage
