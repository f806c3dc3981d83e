#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "messages/chat/files/file_status.hpp"

#include <vector>

namespace jindou::actors::inspection {

/// Returns the alerts about rejected uploads and about files that are not
/// deleted. Pure.
std::vector<alert> file_alerts(const file_status& x);

} // namespace jindou::actors::inspection
