#pragma once

#include "actors/jwt/claims.hpp"
#include "messages/log/social_commands.hpp"

#include <optional>

namespace jindou::actors::jwt {

/// Returns the command that updates the user's profile, if the claims `name`
/// and `picture` change it. So an ordinary login writes nothing. Pure. Shape:
/// the view was read with `fetch_user::with_revocation`.
std::optional<command::profile_put> profile_update(const claims& x,
                                                   const user_view& view);

} // namespace jindou::actors::jwt
