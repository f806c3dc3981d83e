#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds `users` and `user`.
void add_user_commands(registry& to, const node_parts& of);

/// Adds `channels` and `channel`.
void add_channel_commands(registry& to, const node_parts& of);

/// Adds `ban`, `unban` and `unmute`.
void add_ban_commands(registry& to, const node_parts& of);

/// Adds `erase` and `erase-group`.
void add_erase_command(registry& to, const node_parts& of);

/// Adds `login-link`.
void add_login_link_command(registry& to, const node_parts& of);

/// Adds `reports`, `report`, `resolve` and `dismiss`.
void add_report_commands(registry& to, const node_parts& of);

/// Adds `revocations`.
void add_revocations_command(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
