#pragma once

#include "actors/chat/push/service/push_intake.hpp"
#include "actors/chat/reminders/service/reminder_services.hpp"

namespace jindou::actors::reminders {

/// Notes the unread messages of the Raft groups that this node leads in the
/// rows of their receivers. The position passes a message only after that.
class reminder_intake {
public:
  reminder_intake(const reminder_services& services,
                  const std::vector<log_cursor>& at_start);

  void step(bool stopping);

  /// Waits until the rows have the messages that are due now.
  waiting<void> settle(settling& wait);

  bool is_idle() const {
    return open_chats_ == 0 && log_.is_idle();
  }

  /// Returns for how long the store has failed to take a message, or 0.
  std::int64_t lag_ms() const;

  const webhooks::log_positions& positions() const {
    return log_.positions();
  }

private:
  using chat_list = std::vector<device_push::chat_push>;

  void start(chat_list all);
  waiting<void> store(chat_list all);
  waiting<void> write(chat_list all, std::vector<command::any> commands);
  void apply(device_push::chat_push& x, const push_facts& facts,
             chat_reminder& to) const;
  void finish(device_push::chat_push x, errc outcome);

  const reminder_services& services_;
  device_push::chat_pacer pacer_;
  device_push::push_intake log_;
  /// The number of chats that have left the pacer and are not finished.
  std::size_t open_chats_ = 0;
  open_work stores_;
  /// The first and the last failure of the current series, on the steady clock.
  std::int64_t first_failure_ms_ = 0;
  std::optional<std::int64_t> last_failure_ms_;
};

} // namespace jindou::actors::reminders
