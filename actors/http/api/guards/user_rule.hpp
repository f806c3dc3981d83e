#pragma once

#include "actors/http/api/api_error.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/policy/policy.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

/// What a user may send in a call, and the check of a request against it. Pure.
namespace jindou::actors::http {

/// A field that a user may send.
struct user_field {
  std::string_view name;
  /// The largest number, the most bytes of a string or the most elements of an
  /// array. With 0, only the limit of the parser applies.
  std::int64_t most = 0;
};

constexpr user_field channel_fields[]{{"channel_id"}, {"channel_type"}};

constexpr user_field own_page_fields[]{{"after"}, {"limit", 100}};

/// It lacks `client_msg_nos`, because that search reads the whole channel.
constexpr user_field named_messages_fields[]{{"channel_id"},
                                             {"channel_type"},
                                             {"message_ids", 100},
                                             {"message_seqs", 100}};

struct user_rule {
  /// It also says whether the request names a chat, with `channel_id` and
  /// `channel_type`, and whether the user must be allowed to read it.
  policy::action action;
  std::span<const user_field> fields;
};

/// A user's request that has only allowed fields.
struct checked_body {
  /// It acts for the user.
  json_fields fields;
  /// The stored id of the channel that the user must be allowed to read.
  std::optional<channel_key> channel;
};

/// Parses the body of a request of the user `uid`, and checks it against
/// `rule`. An empty body counts as `{}`.
/// Shape: `body` outlives the result.
/// Errors: status 400, or 403 for a channel id that no user may name.
result<checked_body, api_error> check_user_body(const user_rule& rule,
                                                std::string_view uid,
                                                std::string_view body);

} // namespace jindou::actors::http
