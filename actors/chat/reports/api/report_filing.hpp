#pragma once

#include "actors/chat/reports/report.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// Copies the evidence and files a report. Returns its id.
/// Shape: `x` has the reporter, the stored id of the channel, the reason, and
///        optionally a message id and a note.
waiting<result<std::string, api_error>> file_report(http_call& call, report x);

/// Files a report with the reason `blocked`, if `moderation.report-blocks` is
/// on. Call it after `uid` has newly blocked `target`. A block must not fail
/// because of its report, so a failure is only counted.
waiting<void> report_block(http_call& call, std::string uid,
                           std::string target);

} // namespace jindou::actors::http
