#pragma once

#include "actors/services/reminders/reminder_services.hpp"

namespace jindou::actors::reminders {

/// What became of the due chats of one user.
struct task_outcome {
  /// The response of the back end, if there was an attempt.
  std::optional<webhooks::response> response = {};
  /// The time of the first attempt of a request that is not finished, or 0.
  std::int64_t waits_since_ms = 0;
  bool store_failed = false;
};

/// Checks the due chats of a user, and makes one attempt if they need a
/// request. Shape: this node leads the Raft group of the user.
waiting<task_outcome> remind_user(const reminder_services& services,
                                  std::string uid);

} // namespace jindou::actors::reminders
