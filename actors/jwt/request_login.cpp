#include "actors/jwt/request_login.hpp"

#include "actors/jwt/profile_claims.hpp"
#include "messages/log/command.hpp"

#include <utility>

namespace jindou::actors::jwt {

waiting<verdict> authenticate(node_call& call, verifier& by, std::string token,
                              std::string ip) {
  auto res = by.recall(token, ip);
  if (!res) {
    const auto replies = call.expect<verdict>();
    by.verify(std::move(token), ip, replies.reply());
    auto verified = co_await replies.one();
    res = verified ? *std::move(verified) : rejection::busy;
  }
  if (!*res)
    co_return by.reject(res->error(), ip);
  auto who = **std::move(res);
  fetch_user query;
  query.uid = who->uid;
  query.with_revocation = true;
  const auto view = co_await call.read(std::move(query));
  if (!view)
    co_return by.reject(rejection::store_unavailable, ip);
  auto accepted = by.accept(who, *view, ip);
  if (auto update = accepted ? profile_update(*who, *view) : std::nullopt) {
    const auto owner = data_owner::channel(update->channel);
    const std::vector<command::any> one{*std::move(update)};
    // If this fails, the request continues, and the next one tries again.
    static_cast<void>(co_await call.propose(owner, one));
    call.renew_deadline();
  }
  co_return accepted;
}

} // namespace jindou::actors::jwt
