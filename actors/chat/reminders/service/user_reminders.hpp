#pragma once

#include "actors/chat/reminders/service/chat_reminder.hpp"
#include "messages/chat/reminders/reminders_put.hpp"

namespace jindou::actors::reminders {

/// A request that has failed for this long is given up.
constexpr std::int64_t request_life_ms = 3 * quiet_ms;

/// Returns the pause after a failed attempt of a request of this age.
std::int64_t retry_pause_ms(std::int64_t age_ms);

/// Decides which chats of one user make a request. A user has at most one
/// request at a time. Pure.
class user_reminders {
public:
  /// The limit of one check, and so of one request.
  static constexpr std::size_t chats_max = command::reminders_put::rows_max;

  user_reminders(std::string uid, std::vector<keyed::reminder_row> rows,
                 reminder_time at);

  /// Calls `chat_reminder::repair` for all chats, and returns true if one has
  /// changed. Store that, and load the rows again before any other step.
  bool repair();

  /// Returns a chat of the stored request, or null.
  const chat_reminder* request() const;

  /// Returns the chats of the stored request. Without one, it returns those
  /// that can be a part of the next request, or nothing if no chat is due.
  std::vector<chat_reminder> to_check() const;

  /// Takes the results of checks. If a chat has waited for the delay, all
  /// unread chats make a request, so that the user gets one reminder for them.
  /// A due chat without a result is checked again soon.
  void plan(std::span<const unread_chat> all);

  /// Lets the request wait, and with it the due chats that are no part of it.
  void postpone(std::int64_t until_ms);

  /// Ends the request `id`, which has reported the chats `all`.
  void finish(const std::string& id, std::span<const unread_chat> all);

  /// Returns the command that stores the changes. It can be empty.
  command::reminders_put changes() const;

private:
  std::string new_request_id() const;

  std::string uid_;
  /// The chats of the request are first, and then those that are due first.
  std::vector<chat_reminder> chats_;
  reminder_time at_;
};

} // namespace jindou::actors::reminders
