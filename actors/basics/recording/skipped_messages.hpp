#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors {

/// Refers to a message that the webhook `msg.notify` has skipped.
struct skipped_message {
  message_id id = 0;
  channel_key channel;
  message_seq seq = 0;
  /// When it was skipped, in milliseconds since 1970.
  std::int64_t at_ms = 0;
  /// The HTTP status of the last rejection before it was skipped.
  unsigned status = 0;
  /// What a `resend` or `drop` did with it, such as "sent". It is not stored.
  std::string outcome = {};
};

/// The response to a `skipped_request`.
struct skipped_report {
  std::vector<skipped_message> messages;
  /// The number of messages that could not be sent and stay in the list.
  std::size_t failed = 0;
  /// The numbers of Raft groups whose list could not be read or changed.
  std::size_t groups_unreadable = 0, groups_unsaved = 0;
  /// The message of the requested channel that this node retries. `at_ms`,
  /// `status` and `outcome` describe its last failure.
  std::optional<skipped_message> retried = {};
};

/// A shell command about the list of skipped messages.
struct skipped_request {
  enum class action : std::uint8_t { list, resend, drop };
  action what = action::list;
  /// 0 selects all messages.
  message_id id = 0;
  reply_ptr<skipped_report> answer;
  /// Also asks for the message of this channel that is being retried.
  std::optional<channel_key> channel = {};
};

} // namespace jindou::actors
