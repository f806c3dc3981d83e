#include "actors/http/api/users/token_revocation.hpp"

#include "actors/jwt/verifier.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/users/revocation.hpp"

#include <utility>

namespace jindou::actors::http {

void add_jwt_revocation(const http_call& call, const std::string& uid,
                        std::vector<command::any>& to) {
  if (const auto& verifier = call.options.jwt)
    to.emplace_back(revoke_tokens(uid, verifier->now_ms(),
                                  call.options.config->jwt.life_max));
}

waiting<result<void>> revoke_jwts(http_call& call, std::string uid) {
  std::vector<command::any> commands;
  add_jwt_revocation(call, uid, commands);
  if (commands.empty())
    co_return result<void>{};
  call.note_change(data_owner::user(uid));
  co_return co_await propose_for(call, uid, std::move(commands));
}

} // namespace jindou::actors::http
