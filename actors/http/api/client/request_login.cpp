#include "actors/http/api/client/request_login.hpp"

#include "actors/sessions/jwt/profile_claims.hpp"
#include "messages/catalog/command.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::jwt {

namespace {

/// If this fails, the request continues, and the next one tries again.
waiting<void> try_to_store(node_call& call, data_owner owner, command::any x) {
  static_cast<void>(co_await call.apply(owner, std::move(x)));
  call.renew_deadline();
}

} // namespace

waiting<verdict> authenticate(node_call& call, verifier& by, credentials given,
                              moderation::shared_words_ptr words) {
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
  if (!check.outcome)
    co_return check.outcome;
  const auto list = moderation::current(words);
  if (auto update
      = profile_update(**check.outcome, *view, list.get(), by.now_ms()))
    co_await try_to_store(call, data_owner::channel(update->channel), *update);
  if (auto note = first_login_note(**check.outcome, *view))
    co_await try_to_store(call, command::owner_of(*note), *note);
  co_return check.outcome;
}

} // namespace jindou::actors::jwt
