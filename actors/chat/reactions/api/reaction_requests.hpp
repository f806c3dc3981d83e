#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/reactions/reaction_commands.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

/// Parses the requests for reactions. Pure.
namespace jindou::actors::http {

/// Names the message that gets feedback.
struct feedback_target {
  /// The stored id, or a foreign chat.
  channel_key channel;
  message_id id = 0;
};

feedback_target read_feedback_target(json_fields& x);

/// Asks for a page of the users who have given feedback, by their uids.
struct feedback_list_request {
  static constexpr std::int64_t limit_max = 100;

  feedback_target target;
  std::string after_uid;
  std::size_t limit = 0;
};

feedback_list_request parse_feedback_list(json_fields& x);

/// Reads the field `emoji`, in the form that the store has.
std::optional<std::string> read_emoji(json_fields& x);

/// Parses the body of POST /reaction/set. The result lacks the message's `seq`.
/// Its `uid` is `member_uid` if the request has that field.
command::reaction_put parse_reaction(json_fields& x);

/// POST /reaction/sync.
struct reaction_sync_request {
  /// If it is empty, the call checks no access.
  std::string login_uid;
  /// The stored id, or a foreign chat.
  channel_key channel;
  std::uint32_t after = 0;
  std::size_t limit = 0;
};

reaction_sync_request parse_reaction_sync(json_fields& x);

} // namespace jindou::actors::http
