#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <string>
#include <string_view>
#include <variant>

namespace jindou::actors::inspection {

/// How people call a user.
struct user_name {
  std::string uid;
};

/// `user:ID` or `channel:ID/TYPE`.
using actor_name = std::variant<user_name, channel_key>;

/// Errors: what is wrong with it, for people.
result<actor_name, std::string> read_actor_name(std::string_view text);

/// Reads `ID/TYPE`, with or without `channel:` before it. The two ends of a
/// person channel may stand in any order.
/// Errors: what is wrong with it, for people.
result<channel_key, std::string> read_channel_name(std::string_view text);

/// Writes what `read_actor_name` reads.
std::string spell(const channel_key& x);
std::string spell(const actor_name& x);

} // namespace jindou::actors::inspection
