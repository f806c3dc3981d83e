#pragma once

#include "messages/options.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// The claims of the tokens that the node signs itself, for the demo signer and
/// for login links. Pure.
namespace jindou::actors::jwt {

/// Returns one hour, or `jwt.life-max` if that is shorter.
std::chrono::seconds own_token_life(const option_sections::jwt& rules);

/// Returns a JSON object that has the issuer, the audience and the uid where
/// `rules` expect them. The same holds for `name`, unless it is empty.
/// Units: `now_s` in seconds since 1970.
std::string own_claims(const option_sections::jwt& rules, std::string_view uid,
                       std::int64_t now_s, std::string_view name = {});

} // namespace jindou::actors::jwt
