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
/// receive a message. If connections or nodes have different results, the later
/// one in this list counts.
enum class cause : std::uint8_t {
  no_such_message,
  not_remembered, ///< The evidence for any other result is missing.
  // The SEND has not led to a message.
  in_user_queue,
  in_channel_queue,
  in_log,
  refused,
  outcome_unknown, ///< The sender got an error, but the log may yet store it.
  // The user was a receiver and had no connection.
  offline,
  command,  ///< A command message is stored until the client requests it.
  not_kept, ///< The message has the flag noPersist.
  banned,
  removed_since,
  // The user was no receiver.
  not_a_member_then,
  // One connection has not acknowledged the message.
  sent_by_itself,
  in_push_queue,
  push_queue_full,
  quarantined,
  slow_reader,
  not_acknowledged,
  tries_used_up,
  connection_lost,
  // A stored position of the user is at or past the message.
  marked_delivered,
  marked_read,
  conversation_deleted,
  // The message has arrived.
  written, ///< A noPersist message was written. No RECVACK is expected.
  acknowledged,
  // No client can sync the message.
  no_longer_stored,
  deleted,
};

/// Returns the text that the shell shows. Scripts read these texts, so they
/// must not change.
std::string_view to_string(cause x);

/// Returns the result with this text, or `not_remembered` if there is none.
cause cause_named(std::string_view text);

/// True if `x` says that the user did not get an accepted message. That is only
/// certain if the traces of all nodes are complete.
bool denies_delivery(cause x);

/// The fields of a stored message that `why` needs.
struct kept_message {
  message_id id = 0;
  message_seq seq = 0;
  std::string from_uid;
  std::string client_msg_no;
  std::uint64_t sent_ms = 0; // The send time in ms since 1970.
  /// The `command::append_flags`.
  std::uint32_t flags = 0;
  record::log_index index = 0;
};

/// What the store says about the user now.
struct receiver_facts {
  /// True if the user receives the channel's messages.
  bool member = false;
  /// True if the id of the channel decides that, so that it never changes.
  bool fixed = false;
  /// Where the membership began. Both are 0 below feature level 3.
  message_seq joined_after = 0;
  std::uint64_t joined_at_ms = 0;
  /// No subscriber was removed after this log index. 0 means unknown.
  record::log_index no_removal_after = 0;
  bool banned = false;
  message_seq read_to = 0;
  message_seq delivered_to = 0;
  message_seq deleted_to = 0;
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
  /// Empty if the store could not be read.
  std::optional<receiver_facts> user;
  /// `deleted` or `no_longer_stored`, if the store says so.
  std::optional<cause> gone;
  /// True if the message would have been found if it had ever been sent.
  bool search_complete = false;
  /// True if this node may lack recent changes of the store.
  bool stale = false;
  bool no_persist = false;
  /// True in a command channel, which has the subscribers of another channel.
  bool command_channel = false;
  /// The times of the message and of the question, on the steady clock.
  std::int64_t sent_us = 0;
  std::int64_t now_us = 0;
  /// The interval and the maximum number of retries for an unacknowledged RECV.
  std::chrono::microseconds retry_interval{0};
  unsigned retry_max = 0;
};

/// Returns whether the user was a receiver when the message was sent, or
/// nullopt if nothing proves either.
std::optional<bool> was_receiver(const why_facts& x);

/// Returns why one connection did or did not receive the message. Returns
/// nullopt if the message did not concern the connection.
std::optional<cause> cause_at(const handover& x, const why_facts& of);

/// Returns why the user did or did not receive the message, considering all of
/// the user's connections. Pure.
cause cause_of(const why_facts& x);

} // namespace jindou::actors::inspection
