#pragma once

#include "actors/http/api/api_error.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/presence/presence_queries.hpp"
#include "messages/chat/users/profile_commands.hpp"
#include "messages/chat/users/profile_row.hpp"

#include <optional>

/// The rules that options add to the reads and changes of profiles. Pure.
namespace jindou::actors::http {

/// True if the channel `via` shows a user to the watcher in a closed service.
/// Anybody can name a chat with any uid, so there only a message counts.
bool has_met(const channel_key& via, const presence_facts& x);

/// Returns why `moderation.on` forbids a user to change a profile. A
/// field that keeps its value always passes.
std::optional<api_error> objection_to_change(const keyed::profile_row& old,
                                             const command::profile_change& x,
                                             bool muted);

} // namespace jindou::actors::http
