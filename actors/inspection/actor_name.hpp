#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <string>
#include <string_view>
#include <variant>

namespace jindou::actors::inspection {

/// Identifies a user actor in a shell command.
struct user_name {
  std::string uid;
};

/// An actor as a shell command names it: `user:ID` or `channel:ID/TYPE`.
using actor_name = std::variant<user_name, channel_key>;

/// Parses `user:ID` or `channel:ID/TYPE`.
/// Errors: a message for the operator that explains the correct form.
result<actor_name, std::string> read_actor_name(std::string_view text);

/// Parses `ID/TYPE` or `TYPE/ID`, with or without the prefix `channel:`. In a
/// one-to-one chat, the two uids may be given in either order. Errors: a
/// message for the operator that explains the correct form.
result<channel_key, std::string> read_channel_name(std::string_view text);

/// Parses a channel as the user `uid` sees it. That user may name a one-to-one
/// chat or an agent chat by the other uid alone, as back ends do.
result<channel_key, std::string> read_channel_name(std::string_view text,
                                                   std::string_view uid);

/// Returns the uid in `text`, which may have the prefix `user:`.
std::string_view read_uid(std::string_view text);

/// Formats a name so that `read_channel_name` or `read_actor_name` can parse
/// it.
std::string spell(const channel_key& x);
std::string spell(const actor_name& x);

} // namespace jindou::actors::inspection
