#pragma once

#include "actors/chat/reports/report.hpp"
#include "actors/chat/reports/report_selection.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/feature_level.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// What moderators do with reports. The manager API and the shell share these
/// functions. They also work without `moderation.on`.
namespace jindou::actors {

/// The most reports in a page, and in one resolution.
constexpr std::size_t reports_at_once_max = 100;

/// A filter or the order `serious` covers the oldest reports up to this number.
/// That is what 1,000 users may file in a day.
constexpr std::size_t searched_reports_max = 20'000;

/// One call of `dismiss_reports_of` closes at most so many reports.
constexpr std::size_t dismissed_at_once_max = 1'000;

/// What `errc::too_large` from `resolve_reports` means.
constexpr std::string_view no_room_for_note
  = "a report has no room for another note. Resolve it again without one";

struct report_page {
  std::vector<report> reports;
  /// The `after` of the next page, or "" if this is the last one.
  std::string next = {};
  /// The number of matches on all pages, unless the selection is plain.
  std::optional<std::size_t> total = {};
  /// True if there are more reports than `searched_reports_max`.
  bool is_partial = false;
};

/// Lists reports without their evidence.
/// Shape: `after` is "" for the first page. A `limit` of 0 means the maximum.
/// Errors: `errc::invalid_argument` if no page can have returned `after`.
waiting<result<report_page>> list_reports(node_call& call, report_selection by,
                                          std::string after, std::size_t limit);

/// Reads a report, and logs that `reader` has read it. It has evidence unless
/// `inspection.payloads-on` is false.
/// Errors: `errc::not_found`.
waiting<result<report>> read_report(node_call& call, shared_options config,
                                    std::string id, std::string reader);

struct report_resolution {
  std::vector<std::string> ids;
  report_actions actions = 0;
  std::string note = {};
  /// If true, no moderator can lift the mute or the ban.
  bool by_operator = false;
  /// By report id, the `newest_filing` of the evidence that the caller has
  /// read.
  std::map<std::string, std::uint32_t> read_filings = {};
  /// If true, no action runs for a report that somebody has closed already.
  bool is_only_for_open = false;
};

struct resolved_report {
  std::string id;
  /// The actions that fit this report, and were therefore run.
  report_actions actions = 0;
  channel_key target = {};
  /// The messages that the action `purge` has deleted in this call.
  std::size_t purged = 0;
  /// True if `purge` has reached the limit of one call. The report then keeps
  /// its state, and the caller must resolve it again.
  bool has_more = false;
  /// True if an earlier call has closed the report.
  bool was_closed = false;
  bool is_target_erased = false;
};

/// Runs the actions for each report, waits until they are visible on all nodes,
/// and then closes the reports. So a repeated call completes a failed one.
/// Errors: `errc::not_found` if any id is unknown, and `errc::invalid_argument`
/// for no ids, too many, or a long note. Nothing has then changed.
///         `errc::too_large` if a report has no room for another note.
///         `errc::version_conflict`, without any change, if a report has newer
///         evidence than `read_filings` says.
waiting<result<std::vector<resolved_report>>>
resolve_reports(node_call& call, metrics_ptr stats, report_resolution x);

struct dismissed_reports {
  std::size_t count = 0;
  /// True if the call has reached a limit, and must be repeated.
  bool has_more = false;
};

/// Closes the open reports that one user has filed, without any action.
waiting<result<dismissed_reports>>
dismiss_reports_of(node_call& call, metrics_ptr stats, std::string reporter);

} // namespace jindou::actors
