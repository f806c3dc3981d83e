#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// If `msg.unread` is on, adds to `res`, the response of `why`, whether the
/// message has caused a reminder for the user.
waiting<table> with_reminder(shell_call& call, table res);

} // namespace jindou::actors::inspection
