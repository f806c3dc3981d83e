#pragma once

#include "actors/chat/reminders/service/unread_chat.hpp"
#include "messages/chat/reminders/reminder_tables.hpp"

#include <optional>

namespace jindou::actors::reminders {

/// An unread chat is not reported again for this long.
constexpr std::int64_t quiet_ms = 86'400'000;

/// The longest pause between two attempts of a request.
constexpr std::int64_t retry_pause_ms_max = 300'000;

/// A stored time that is further ahead than this comes from a wrong clock.
constexpr std::int64_t clock_slack_ms = 2'000;

/// False if `uid` cannot log in, or if the id of the chat has a control
/// character. A sender can choose both, and back ends put them into e-mails.
bool may_be_reminded(const std::string& uid, const channel_key& channel);

/// The time of a decision, and the option `webhook.unread-delay`.
struct reminder_time {
  std::int64_t now_ms = 0;
  std::int64_t delay_ms = 0;
};

/// Reads and changes the `reminder_row` of one user and chat. Pure.
class chat_reminder {
public:
  /// A check also reads the newest messages from the history. So the row needs
  /// only those that it could miss there: the oldest ones, and mentions.
  static constexpr std::size_t noted_max = 6;

  explicit chat_reminder(keyed::reminder_row stored);

  /// Returns the row as it must be stored now.
  keyed::reminder_row row() const;

  bool has_changed() const {
    return row() != stored_;
  }

  const std::string& uid() const {
    return row_.uid;
  }

  const channel_key& channel() const {
    return row_.channel;
  }

  /// The oldest is first.
  const std::vector<noted_message>& noted() const {
    return noted_;
  }

  std::int64_t due_ms() const {
    return static_cast<std::int64_t>(row_.due_ms);
  }

  /// Returns "" if no request covers the chat.
  const std::string& request_id() const {
    return row_.request_id;
  }

  std::int64_t request_ms() const {
    return static_cast<std::int64_t>(row_.request_ms);
  }

  /// The range of the messages that a check considers. 0 means no end.
  message_seq first_seq() const;
  message_seq last_seq() const {
    return row_.request_seq;
  }

  /// True if the log has had this message before.
  bool knows(message_seq seq) const;

  message_seq reported_seq() const {
    return row_.reported_seq;
  }

  /// True if a new message of this urgency must wait, as far as the read
  /// position says. Only a check sees that a reported message is gone.
  bool is_withheld(message_seq read_to, int urgency, std::int64_t now_ms) const;

  /// True if such a message ends the day of silence. That of a user does so
  /// once, if the back end has sent all reported messages.
  bool yields_to(bool is_from_back_end) const {
    return only_back_end_ && !is_from_back_end;
  }

  /// Returns a chat whose check finds the reported messages that are unread.
  std::optional<chat_reminder> reported_part(message_seq read_to,
                                             std::int64_t now_ms) const;

  /// True if the day of silence lasts, according to the check `x`.
  bool is_silent(const unread_chat& x) const;

  /// Corrects the times that a wrong clock has put too far ahead, and ends a
  /// row that must cause no reminder. Returns true if it has changed the row.
  bool repair(reminder_time at);

  /// Forgets what the announcement `x` replaces, unless the row has had it.
  void prepare_announcement(const device_push::push_message& x);

  /// Takes a new message that the rules of push allow.
  void add(const device_push::waiting_push& x, const push_facts& facts,
           reminder_time at);

  /// Takes the result of a check, and sets the time of the next one.
  void review(const unread_chat& x, reminder_time at);

  void postpone(std::int64_t until_ms);

  /// Lets a request cover the messages up to `last`.
  void join_request(const std::string& id, message_seq last,
                    std::int64_t now_ms);

  /// Ends the request. `reported` is null if it has left out this chat.
  void leave_request(const unread_chat* reported, reminder_time at);

private:
  void insert(noted_message x, std::int64_t now_ms);
  void drop_skipped(const device_push::skipped_pushes& all);
  std::int64_t next_check_in_silence_ms(const unread_chat& x,
                                        reminder_time at) const;
  std::int64_t latest_due_ms(reminder_time at) const;
  std::int64_t quiet_until_ms() const;
  /// Returns when the oldest noted message has waited for the delay.
  std::int64_t ready_ms(std::int64_t delay_ms) const;

  keyed::reminder_row stored_;
  keyed::reminder_row row_;
  std::vector<noted_message> noted_;
  /// The last reported mention, without its times. Its `seq` is 0 without one.
  noted_message mention_;
  /// The back end has sent all messages that this silence has reported.
  bool only_back_end_ = false;
};

} // namespace jindou::actors::reminders
