#include "actors/jwt/request_login.hpp"

#include "actors/jwt/profile_claims.hpp"
#include "messages/log/command.hpp"

#include <utility>

namespace jindou::actors::jwt {

waiting<verdict> authenticate(node_call& call, verifier& by,
                              credentials given) {
  using needs = login_check::needs;
  login_check check;
  auto next = check.advance(by, given);
  if (next == needs::signature) {
    const auto replies = call.expect<verdict>();
    by.verify(std::string{given.token}, std::string{given.ip}, replies.reply());
    auto verified = co_await replies.one();
    check.verified = verified ? *std::move(verified) : rejection::busy;
    next = check.advance(by, given);
  }
  if (next == needs::nothing)
    co_return check.outcome;
  fetch_user query;
  query.uid = check.claims()->uid;
  query.with_revocation = true;
  const auto view = co_await call.read(std::move(query));
  if (!view)
    co_return by.reject(rejection::store_unavailable, given.ip);
  check.advance(by, given, &*view);
  if (auto update
      = check.outcome ? profile_update(**check.outcome, *view) : std::nullopt) {
    const auto owner = data_owner::channel(update->channel);
    const std::vector<command::any> one{*std::move(update)};
    // If this fails, the request continues, and the next one tries again.
    static_cast<void>(co_await call.propose(owner, one));
    call.renew_deadline();
  }
  co_return check.outcome;
}

} // namespace jindou::actors::jwt
