#pragma once

#include "messages/log/commands/command_parts.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

/// Finds the message that a payload answers. The node that proposes a message
/// does this, so the replicas need not parse it. Pure.
namespace jindou {

/// What the members `reply` and `choice` of a payload say. The sender can have
/// invented all of it.
struct reply_claim {
  /// It is empty unless the payload has both the id and the sequence number.
  command::reply_link link = {};
  /// The member `reply.from_uid`.
  std::string quoted_uid = {};
  /// The member `reply.keep_unread`. A user who writes in a thread has not seen
  /// the rest of the chat.
  bool keeps_unread = false;
  /// The member `card_version`. A value that is no version becomes one that no
  /// card has.
  std::optional<std::uint32_t> card_version = {};
  /// The member `card_updated_at_ms`, or 0.
  std::uint64_t card_time = 0;
  /// The `quote_digest` of `content`, and of `reply.payload.content`.
  std::uint32_t label = 0;
  std::uint32_t quote = 0;
  /// True if a number is so long, or the nesting so deep, that the parsers of
  /// some languages fail.
  bool is_unusual = false;
  /// True unless the payload is a text whose `content` is as short as a label.
  bool has_other_content = false;
};

/// Reads a payload that is a JSON object. It ignores values of other types.
reply_claim reply_in(std::string_view payload);

/// False if the payload lacks the key `reply`, so that it need not be parsed.
bool may_reply(std::string_view payload);

/// Returns the reader of `reply_in`, for a payload that `may_reply`.
std::unique_ptr<wire::text_reader<reply_claim>> reply_reader();

/// Returns the number that stands for the id of a button. A press outlives its
/// recall, so the store must not keep a text that the user has chosen. The
/// number is written to disk, so never change it.
/// Shape: it is positive, also as a signed number.
std::uint64_t choice_digest(std::string_view button_id);

} // namespace jindou
