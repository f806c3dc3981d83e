#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/history/backup_report.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Units: `now_ms` is the time in ms since 1970.
namespace jindou::actors::inspection {

/// Returns the age in seconds of the oldest message or file that the off-site
/// copy may lack, or -1 without such a copy.
std::int64_t offsite_lag_s(const offsite_report& x, std::uint64_t now_ms);

/// Returns `x.state`, but "stalled" for "ok" if the copy does not follow the
/// node. It gets its data from the local log, so it stops when that fails.
std::string_view offsite_state(const offsite_report& x, bool has_log_failed,
                               std::uint64_t now_ms);

/// Returns the age in seconds of the oldest history, or -1 if none is known.
std::int64_t offsite_age_s(const offsite_report& x, std::uint64_t now_ms);

/// True for an hour after the node has found a lost or damaged object. The
/// repair can take only seconds, but the cause needs attention.
bool was_offsite_damaged(const offsite_report& x, std::uint64_t now_ms);

/// Returns what the operator should know of a copy that works, or "".
std::string offsite_note(const offsite_report& x, std::uint64_t now_ms);

std::vector<alert> offsite_alerts(const offsite_report& x,
                                  std::uint64_t now_ms);

} // namespace jindou::actors::inspection
