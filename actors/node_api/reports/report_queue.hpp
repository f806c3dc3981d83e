#pragma once

#include "actors/node_api/node_call.hpp"
#include "actors/node_api/reports/report.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <cstddef>
#include <string>
#include <vector>

/// What moderators do with reports. The manager API and the shell share these
/// functions. They also work without `moderation.on`.
namespace jindou::actors {

/// The most reports in a page, and in one resolution.
constexpr std::size_t reports_at_once_max = 100;

struct report_page {
  std::vector<report> reports;
  /// The `after` of the next page, or "" if this is the last one.
  std::string next = {};
};

/// Lists the reports with one state, oldest first and without evidence.
/// Shape: `after` is "" for the first page. A `limit` of 0 means the maximum.
/// Errors: `errc::invalid_argument` if no page can have returned `after`.
waiting<result<report_page>> list_reports(node_call& call, report_state state,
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
};

struct resolved_report {
  std::string id;
  /// The actions that fit this report, and were therefore run.
  report_actions actions = 0;
  channel_key target = {};
};

/// Runs the actions for each report, waits until they are visible on all nodes,
/// and then closes the reports. So a repeated call completes a failed one.
/// Errors: `errc::not_found` if any id is unknown, and `errc::invalid_argument`
/// for no ids, too many, or a long note. Nothing has then changed.
waiting<result<std::vector<resolved_report>>>
resolve_reports(node_call& call, metrics_ptr stats, report_resolution x);

} // namespace jindou::actors
