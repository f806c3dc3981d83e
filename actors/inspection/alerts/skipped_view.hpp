#pragma once

#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Runs `webhooks skipped`, `webhooks resend` or `webhooks drop`, and rejects
/// all other arguments.
void run_skipped_command(const node_parts& of, const request& asked,
                         const reply_ptr<table>& answer);

} // namespace jindou::actors::inspection
