#pragma once

#include "actors/chat/reports/inspection/report_tables.hpp"
#include "actors/inspection/shell_call.hpp"

#include <vector>

namespace jindou::actors::inspection {

/// Reads the current names and flags for reports. It leaves out what it cannot
/// read, because the reports are useful without it.
waiting<report_context> read_report_context(shell_call& call,
                                            const std::vector<report>& all);

} // namespace jindou::actors::inspection
