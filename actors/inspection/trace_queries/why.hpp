#pragma once

#include "actors/inspection/trace_queries/message_trace.hpp"
#include "actors/inspection/trace_queries/receipt.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::inspection {

/// The result of the `why` command: the reason why a user did or did not
/// receive a message.
enum class cause : std::uint8_t {
  no_such_message,
  refused,
  quarantined,
  not_kept, ///< The user was offline, and the message has the flag noPersist.
  command,  ///< A command message is stored until the client requests it.
  not_a_member_then,
  removed_since,
  sent_by_itself, ///< This connection is the one that sent the message.
  offline,
  in_user_queue,
  in_channel_queue,
  in_log,
  in_push_queue,
  push_queue_full,
  slow_reader,
  not_acknowledged,
  tries_used_up,
  connection_lost,
  written, ///< A noPersist message was written. No RECVACK is expected.
  acknowledged,
  not_remembered, ///< The message is older than the oldest traces.
};

/// Returns the text that the shell shows. Scripts read these texts, so they
/// must not change.
std::string_view to_string(cause x);

/// The fields of a stored message that `why` needs.
struct kept_message {
  message_id id = 0;
  message_seq seq = 0;
  std::string from_uid;
  std::string client_msg_no;
  std::uint64_t sent_ms = 0; // The send time in ms since 1970.
  bool sync_once = false;
};

/// All information that `why` has collected about one message and one user.
struct why_facts {
  /// The trace of the message from its sender to the channel, if it is still in
  /// memory.
  std::optional<message_trace> way;
  std::optional<kept_message> kept;
  /// The delivery of the message to the user. It is set only if the message was
  /// accepted.
  std::optional<receipt> at;
  /// True if the user is currently among the users who receive the channel's
  /// messages. Empty if this is unknown.
  std::optional<bool> member;
  /// True if no trace record has been dropped since the message was sent.
  bool remembered = false;
  /// False if it is normal that this node did not push the message to anyone. A
  /// cluster member pushes a message only if a receiver is connected to that
  /// member.
  bool push_expected = true;
  std::int64_t now_us = 0;
  /// The interval and the maximum number of retries for an unacknowledged RECV.
  std::chrono::microseconds retry_interval{0};
  unsigned retry_max = 0;
};

/// Returns why one connection did or did not receive the message. Returns
/// nullopt if the connection did not send the message and the message was not
/// pushed to it.
std::optional<cause> cause_at(const handover& x, const why_facts& of);

/// Returns why the user did or did not receive the message, considering all of
/// the user's connections. Pure.
cause cause_of(const why_facts& x);

/// Returns a sentence that explains why and where a message was rejected.
/// `store_full` is true if the disk of the store is full now.
std::string reason_of(const message_trace& refused, bool store_full);

} // namespace jindou::actors::inspection
