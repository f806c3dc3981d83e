#pragma once

#include "actors/basics/moderation/word_list.hpp"
#include "actors/node_api/node_call.hpp"
#include "actors/sessions/jwt/login_check.hpp"
#include "actors/sessions/jwt/verifier.hpp"

namespace jindou::actors::jwt {

/// Runs a `login_check` for the JWT of one HTTP request.
/// Shape: the texts of `given` live until the end.
waiting<verdict> authenticate(node_call& call, verifier& by, credentials given,
                              moderation::shared_words_ptr words);

} // namespace jindou::actors::jwt
