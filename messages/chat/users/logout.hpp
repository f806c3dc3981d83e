#pragma once

#include "messages/catalog/command.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The log commands of a logout. Each node that applies them closes the
/// sessions, so that needs no link to the node that got the call. Pure.
namespace jindou {

/// Returns the commands that log out one device flag, or all if `flag` has no
/// value. `token_flags` are the flags that have a stored token. `with_jwt` says
/// that the user can also have sessions without one.
std::vector<command::any>
logout_commands(const std::string& uid, std::optional<std::uint8_t> flag,
                std::span<const std::uint8_t> token_flags, bool with_jwt);

/// True if `x` ends the sessions of its user, whatever their flags are.
bool logs_out_all_flags(const command::user_put& x);

/// Returns the commands that close the user's sessions with a JWT. They create
/// the user.
std::vector<command::any> jwt_logout_commands(const std::string& uid);

/// True if `x` closes its user's sessions with a JWT.
bool logs_out_jwts(const command::user_put& x);

} // namespace jindou
