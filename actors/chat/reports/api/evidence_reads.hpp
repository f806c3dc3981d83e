#pragma once

#include "actors/chat/reports/api/reporter_view.hpp"
#include "actors/chat/reports/report.hpp"

/// Collects the evidence of a new filing.
namespace jindou::actors::http {

/// Finds out what `x` reports, and sets its kind, target, creator and evidence.
/// Errors: `not_found` if `view` lacks the reported message.
waiting<result<void>> add_evidence(node_call& call, report& x,
                                   const reporter_view& view);

/// Gives the report its own holds for the files of `copy`. It removes the key
/// of a file that has just been recalled.
waiting<result<void>> hold_evidence(node_call& call, const report& x,
                                    evidence_copy& copy);

} // namespace jindou::actors::http
