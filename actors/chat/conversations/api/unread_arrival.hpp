#pragma once

#include "actors/http/api/steps.hpp"
#include "messages/chat/groups/commands/observer_commands.hpp"

/// Makes a group unread for the users to whom a command will announce it. Call
/// it before the command. A conversation gives no access, and a retry finds the
/// same users until the command is applied. So neither a failure between the
/// two steps nor a quick feed can lose the announcement.
namespace jindou::actors::http {

waiting<result<void>> open_unread(http_call& call, command::members_assign x);

/// It writes nothing unless the group has `alert_observers`.
waiting<result<void>> open_unread(http_call& call, command::observers_add x);

} // namespace jindou::actors::http
