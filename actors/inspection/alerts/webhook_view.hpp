#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/shell_command.hpp"
#include "actors/recording/webhook_state.hpp"

#include <vector>

namespace jindou::actors::inspection {

/// Adds the rules about the back end that are broken. Pure.
void find_webhook_faults(std::vector<alert>& to, const tally& minute,
                         const std::vector<webhook_state>& hooks);

/// `webhooks`.
void add_webhooks_command(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
