#pragma once

#include "actors/chat/reminders/service/reminder_services.hpp"
#include "actors/chat/reminders/service/request_window.hpp"
#include "actors/chat/reminders/service/suspects.hpp"

namespace jindou::actors::reminders {

/// What became of the due chats of one user. Times are ms since 1970.
struct task_outcome {
  /// The response of the back end, if there was an attempt.
  std::optional<webhooks::response> response = {};
  /// The time of the first attempt of a request that is not accepted, or 0.
  std::int64_t waits_since_ms = 0;
  bool store_failed = false;
  /// When the first of the chats became due, or 0 if none was due.
  std::int64_t due_ms = 0;
  /// They are set together with `response`.
  suspects caused_by = {};
  /// The number of chats in a request that was given up.
  std::size_t dropped_chats = 0;
};

/// Checks the due chats of a user, and makes one attempt if they need a
/// request. Shape: this node leads the Raft group of the user.
waiting<task_outcome> remind_user(const reminder_services& services,
                                  request_window& window, std::string uid);

} // namespace jindou::actors::reminders
