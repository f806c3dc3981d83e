#include "actors/http/api/users/token_revocation.hpp"

#include "messages/users/revocation.hpp"

#include <algorithm>

namespace jindou::actors::http {

void add_jwt_revocation(const http_call& call, const std::string& uid,
                        std::vector<command::any>& to) {
  if (!call.options.jwt)
    return;
  // The two differ while no majority of the clocks agrees. A time that is too
  // late can be lifted, but one that is too early would leave tokens valid.
  const auto& node = *call.options.port;
  const auto now = std::max(node.external_ms(), node.cluster_ms());
  to.emplace_back(revoke_tokens(uid, now, call.options.config->jwt.life_max));
}

} // namespace jindou::actors::http
