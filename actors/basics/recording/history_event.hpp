#pragma once

#include "messages/basics/ids.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace jindou::actors {

enum class history_kind : std::uint8_t {
  login,
  disconnect,
  login_rejected,
  send_rejected,
  call_rejected,
  push_sent,
  push_skipped,
  push_failed,
  reminder_sent,
  reminder_skipped,
  reminder_failed,
};

/// The names that the shell uses, in the order of `history_kind`.
constexpr std::array<std::string_view, 11> history_kind_names{
  "login",         "disconnect",       "login_rejected", "send_rejected",
  "call_rejected", "push_sent",        "push_skipped",   "push_failed",
  "reminder_sent", "reminder_skipped", "reminder_failed"};

/// True for the event of a push or of a reminder.
constexpr bool is_notification(history_kind x) {
  return x >= history_kind::push_sent;
}

constexpr bool is_reminder(history_kind x) {
  return x >= history_kind::reminder_sent;
}

constexpr bool is_push(history_kind x) {
  return is_notification(x) && !is_reminder(x);
}

constexpr bool is_rejection(history_kind x) {
  return x >= history_kind::login_rejected && !is_notification(x);
}

/// The history keeps this many bytes of an address, a device id or a label.
constexpr std::size_t history_text_bytes_max = 128;

/// The members of a `history_event` that have a fixed size.
struct history_head {
  /// A word of docs/operate/support.md. It is not copied, so it must be static.
  std::string_view cause = {};
  /// Units: milliseconds since 1970. With 0, the history reads the clock.
  std::int64_t at_ms = 0;
  /// The history sets it. It orders the events of one node.
  std::uint64_t no = 0;
  /// The id in the SENDACK, or that of the message of a push.
  message_id id = 0;
  /// How often it has happened. The other members describe the last time.
  std::uint64_t count = 1;
  /// A push is about the message `seq`. It also replaces the pushes of the
  /// messages from `first_seq` on. Both are 0 for a reaction. In a rejection,
  /// `seq` is the line of the word list that has matched, or 0.
  std::uint32_t first_seq = 0, seq = 0;
  /// The reason code or the HTTP status that the client has received, or 0. For
  /// a push, it is the provider's status.
  std::uint16_t code = 0;
  history_kind kind = history_kind::login;
  std::uint8_t channel_type = 0;
  std::optional<std::uint8_t> device_flag = {};
};

/// One event in the history of a user. It never contains a payload or a token.
struct history_event : history_head {
  std::string_view uid = {};
  /// The client's IP address, without the port.
  std::string_view address = {};
  /// For a push, it has the provider and the id of the registration.
  std::string_view device_id = {};
  /// The channel id as the client wrote it in a SEND or in a call.
  std::string_view target = {};
  /// The client message number of a SEND, or the path and the error text of a
  /// call. For a push, it is the provider's reason.
  std::string_view label = {};
  /// For the response to a request: `user_history::erasures` at its start.
  std::uint64_t erasures_before = UINT64_MAX;
};

} // namespace jindou::actors
