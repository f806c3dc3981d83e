#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/reactions/reaction_commands.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// Parses the requests for reactions. Pure.
namespace jindou::actors::http {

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
