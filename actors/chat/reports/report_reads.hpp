#pragma once

#include "actors/chat/reports/report.hpp"
#include "actors/node_api/node_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors {

/// Reads reports in the order of `ids`, without those that do not exist. It
/// logs nothing, so show evidence only through `read_report`.
waiting<result<std::vector<report>>>
find_reports(node_call& call, std::vector<std::string> ids, bool with_evidence);

} // namespace jindou::actors
