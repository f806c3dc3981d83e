#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"

/// The parsers of profiles. Pure.
namespace jindou::actors::http {

/// True if the channel is a command channel, or names both users of a chat.
bool cannot_have_profile(const channel_key& x);

/// Reads `name`, `logo` and `extra`.
command::profile_change read_profile(json_fields& x);

/// POST /channel/profile.
command::profile_put parse_profile(json_fields& x);

} // namespace jindou::actors::http
