#pragma once

#include "actors/chat/push/service/push_content.hpp"
#include "actors/chat/push/service/push_rules.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The webhook `msg.unread`. All times are milliseconds since 1970.
namespace jindou::actors::reminders {

/// A message that waits for a reminder, as a `reminder_row` stores it.
struct noted_message {
  message_seq seq = 0;
  /// For a streamed message, the end of its stream.
  std::int64_t sent_ms = 0;
  /// See `waiting_push::marks_from_ms`.
  std::int64_t marks_from_ms = 0;
  /// See `waiting_push::urgency`.
  int urgency = 0;

  bool operator==(const noted_message&) const = default;
};

inline noted_message note_of(const device_push::waiting_push& x) {
  return {x.message->seq, x.message->sent_ms, x.marks_from_ms, x.urgency()};
}

/// A message for which the user may get a reminder now.
struct unread_message {
  /// A request leaves out a larger payload.
  static constexpr std::size_t payload_bytes_max = 2'048;

  noted_message note;
  message_id id = 0;
  std::string from_uid = {};
  std::string from_name = {};
  std::uint64_t stored_ms = 0;
  std::string text = {};
  std::string plain_text = {};
  std::optional<std::string> payload = {};
  bool is_from_back_end = false;

  void take_content(std::string_view whole_payload,
                    std::span<const stream_state> streams) {
    text = device_push::preview_of(whole_payload, streams);
    plain_text = device_push::plain_preview_of(whole_payload, streams);
    payload.reset();
    if (whole_payload.size() <= payload_bytes_max)
      payload = whole_payload;
  }
};

/// What the store says about a chat at the time of a check.
struct unread_chat {
  channel_key channel;
  /// The user has read, deleted or answered the messages up to this one.
  message_seq read_to = 0;
  /// The oldest is first.
  std::vector<unread_message> messages = {};
  /// The noted messages that must cause no reminder.
  device_push::skipped_pushes skipped = {};
  /// The count that the user's list of chats shows.
  message_seq unread = 0;
  std::string name = {};
  /// The `reported_seq` of the row that was checked.
  message_seq reported_seq = 0;
  /// The highest urgency among the reported messages that are still unread. It
  /// is empty if there is none, or if the day of silence is over.
  std::optional<int> reported_urgency = {};
  /// The label list and the `extra` of a group.
  std::string labels = {};
  std::string extra = {};
  /// See `push_facts::only_observes`.
  bool only_observes = false;
};

} // namespace jindou::actors::reminders
