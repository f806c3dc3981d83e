#pragma once

#include "actors/basics/moderation/word_list.hpp"
#include "actors/sessions/jwt/claims.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/users/profile_commands.hpp"
#include "messages/tables/table_commands.hpp"

#include <optional>

namespace jindou::actors::jwt {

/// Returns the line of the word list that forbids the claim `name`, or 0. A
/// name that an earlier token has set is not checked again. `words` may be
/// null.
std::uint32_t line_for_name(const claims& x, const user_view& view,
                            const moderation::word_list* words);

/// Returns the command that updates the user's profile, if the claims `name`
/// and `picture` change it. So a later login writes nothing. It leaves out a
/// name that `words` forbids. Pure.
/// Shape: the view was read with `fetch_user::with_revocation`.
/// Units: `now_ms` since 1970, as the verifier has it.
std::optional<command::profile_put>
profile_update(const claims& x, const user_view& view,
               const moderation::word_list* words, std::int64_t now_ms);

/// Returns the command that notes the user's first login, if this is one. A JWT
/// creates no record of its user, and the succession in user groups needs to
/// know who has logged in. Pure.
std::optional<command::table_put> first_login_note(const claims& x,
                                                   const user_view& view);

} // namespace jindou::actors::jwt
