#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// Files a report with the reason `blocked`, if `moderation.report-blocks` is
/// on. Call it after `uid` has newly blocked `target`. A block must not fail
/// because of its report, so a failure is only counted.
waiting<void> report_block(http_call& call, std::string uid,
                           std::string target);

} // namespace jindou::actors::http
