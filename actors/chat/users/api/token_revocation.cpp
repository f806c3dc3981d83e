#include "actors/chat/users/api/token_revocation.hpp"

#include "actors/chat/users/erasure.hpp"

namespace jindou::actors::http {

void add_jwt_revocation(const http_call& call, const std::string& uid,
                        std::vector<command::any>& to) {
  to.push_back(jwt_revocation_of(*call.options.port, uid,
                                 call.options.config->jwt.life_max));
}

} // namespace jindou::actors::http
