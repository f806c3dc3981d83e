#pragma once

#include "actors/inspection/trace_queries/message_trace.hpp"
#include "actors/inspection/trace_queries/receipt.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::inspection {

/// Why a user has or has not got a message.
enum class cause : std::uint8_t {
  no_such_message,
  refused,
  set_aside,
  not_kept, ///< noPersist, and the user was off line
  command,  ///< kept until the user's client asks for commands
  not_a_member_then,
  removed_since,
  sent_by_itself, ///< this very connection sent it
  off_line,
  in_user_queue,
  in_channel_queue,
  in_log,
  in_push_queue,
  push_queue_full,
  slow_reader,
  not_acknowledged,
  tries_used_up,
  connection_lost,
  written, ///< noPersist: nobody waits for its RECVACK
  acknowledged,
  not_remembered, ///< older than what the traces hold
};

/// As the shell shows it.
std::string_view to_string(cause x);

/// A message as the store has it.
struct kept_message {
  message_id id = 0;
  message_seq seq = 0;
  std::string from_uid;
  std::string client_msg_no;
  std::uint64_t sent_ms = 0; // since 1970
  bool sync_once = false;
};

/// Everything that is known of one message and one user.
struct why_facts {
  /// What the traces have of its way into the channel.
  std::optional<message_trace> way;
  std::optional<kept_message> kept;
  /// Of the way out; only if the message was accepted.
  std::optional<receipt> at;
  /// Whether the user is a receiver now; nothing: cannot be told.
  std::optional<bool> member;
  /// The traces have everything since the message was sent.
  bool remembered = false;
  /// A member pushes only what one of its own connections may hear.
  bool push_expected = true;
  std::int64_t now_us = 0;
  /// When RECVs are written again, and how often.
  std::chrono::microseconds retry_interval{0};
  unsigned retry_max = 0;
};

/// What became of it at one connection; nothing: it has no part in this one.
std::optional<cause> cause_at(const handover& x, const why_facts& of);

/// The one answer for all connections of the user. Pure.
cause cause_of(const why_facts& x);

/// Says in a sentence why a message was refused, and where.
/// `store_full`: there is no space on the disk now.
std::string reason_of(const message_trace& refused, bool store_full);

} // namespace jindou::actors::inspection
