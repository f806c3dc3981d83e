#pragma once

#include "storage/backup/log/history/history_note.hpp"
#include "storage/backup/offsite/plan/maintenance_plan.hpp"

#include <chrono>
#include <cstdint>
#include <set>
#include <vector>

/// Decides when time alone lets a node delete something. Pure.
/// Units: times are ms since 1970.
namespace jindou::storage::offsite {

/// A start cannot tell a wrong clock from the time for which the node was
/// stopped. A time service corrects the clock long before this has passed.
constexpr std::chrono::hours clock_probation{1};

/// An earlier store that has written nothing for so long is gone.
constexpr std::uint64_t ancestor_silence_ms = 16 * day_ms;

/// What the node knows of its clock.
struct clock_trust {
  /// See `age_clock::confirmed`.
  std::uint64_t confirmed_ms = UINT64_MAX;
  /// True if the service has run for `clock_probation`.
  bool is_past_probation = true;
  /// See `age_clock::steady_ms`. Each object from before a jump is at least so
  /// old, and the clock shows the true age of each later one.
  std::uint64_t steady_ms = 0;
};

/// Returns the time by which objects expire that must be `age_ms` old, or 0 if
/// none may expire.
std::uint64_t deletion_time(const clock_trust& x, const object_list& all,
                            const run_id& own, std::uint64_t age_ms);

/// Returns `run`, and the runs that have no base or log outside of `own` and
/// the histories that had ended when it began.
std::set<run_id> known_runs(const object_list& all,
                            const std::vector<offsite_span>& spans,
                            const offsite_span& own, const run_id& run,
                            const backup_log::history_descent& descent);

/// Returns all objects of one data directory that the store was
/// restored from, if they are due. Otherwise the result is empty. A directory
/// that has gone on after the restore stays, because this node can be a
/// rehearsal.
deletion silent_ancestor(const object_list& all,
                         const std::vector<offsite_span>& spans,
                         const backup_log::restore_note& restored,
                         std::uint64_t now_ms);

} // namespace jindou::storage::offsite
