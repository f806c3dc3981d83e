#pragma once

#include "actors/chat/reminders/service/reminder_body.hpp"
#include "actors/node_api/node_call.hpp"

namespace jindou::actors::reminders {

/// Applies the recalls and edits that have happened while `x` was being read,
/// and removes the chats that are then empty. Nothing may wait between its end
/// and the request.
/// Shape: `call` is new, because a call passes each read barrier only once.
waiting<result<void>> apply_last_changes(node_call call, reminder& x);

} // namespace jindou::actors::reminders
