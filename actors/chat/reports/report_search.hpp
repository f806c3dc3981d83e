#pragma once

#include "actors/node_api/node_call.hpp"

#include <vector>

namespace jindou::actors {

struct searched_reports {
  std::vector<report_summary> all;
  /// True if the search has ended at `searched_reports_max`.
  bool is_partial = false;
};

/// Reads the summaries of the reports with one state in some Raft groups, the
/// oldest of each group first. No index has the reason or the target.
waiting<result<searched_reports>>
search_reports(node_call& call, report_state state, data_owners groups);

} // namespace jindou::actors
