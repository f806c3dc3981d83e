#pragma once

#include "actors/chat/reminders/service/reminder_body.hpp"
#include "actors/node_api/node_call.hpp"

#include <string>

namespace jindou::actors::reminders {

/// The users who can have made a request fail or wait. See `shared_lag::item`.
struct suspects {
  std::string user = {};
  std::string other_user = {};
};

/// A user can invent any number of receivers. So a request for a uid that has
/// neither logged in nor a name counts for the user who can have chosen it.
/// Shape: `x` has a message, and its names.
waiting<suspects> suspects_of(node_call call, const reminder& x);

} // namespace jindou::actors::reminders
