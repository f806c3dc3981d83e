#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>

namespace jindou::actors::inspection {

/// Returns a page of `user UID conversations`. The conversation with the newest
/// last message comes first. A user with too many conversations to sort gets
/// them by channel, and the fact `order` says so.
waiting<table> list_conversations(shell_call& call, std::string uid);

} // namespace jindou::actors::inspection
