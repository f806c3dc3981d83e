#include "actors/http/api/client/client_login.hpp"

#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/jwt/request_login.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/session/session_events.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

edit_error banned_client() {
  return {403, "user_banned", "the user is banned"};
}

bool is_stored_token(const user_view& user, std::string_view token) {
  if (!user.asked_device || user.asked_device->token.empty())
    return false;
  const auto& stored = user.asked_device->token;
  return same_token(token, stored)
         || same_token(percent_decoded(token), stored);
}

edit_error error_of_jwt(http_call& call, jwt::rejection why) {
  call.login_failure = cause_of_jwt(why);
  std::string text{jwt::advice_for(why)};
  switch (jwt::errc_of(why)) {
  case errc::auth_failed:
    return unauthorized_client(std::move(text));
  case errc::banned:
    return banned_client();
  case errc::rate_limited:
    return {429, "resource_exhausted", std::move(text)};
  default:
    return {503, "unavailable", std::move(text)};
  }
}

waiting<result<client_caller, edit_error>>
authenticate_by_jwt(http_call& call, const client_credentials& given) {
  const auto found = co_await jwt::authenticate(call, *call.options.jwt,
                                                std::string{given.token},
                                                call.request.client.address);
  if (!found)
    co_return error_of_jwt(call, found.error());
  const auto& claims = **found;
  if (!given.uid.empty() && given.uid != claims.uid)
    co_return error_of_jwt(call, jwt::rejection::wrong_uid);
  call.login_failure = {};
  co_return client_caller{claims.uid, given.device_flag.value_or(0),
                          claims.level};
}

/// With JWT login, a wrong token counts toward the limit of its address, as it
/// does in a CONNECT.
edit_error reject_stored_token(http_call& call, bool blocked) {
  const auto& verifier = call.options.jwt;
  const auto& ip = call.request.client.address;
  if (blocked)
    return error_of_jwt(
      call, verifier->reject(jwt::rejection::too_many_failures, ip));
  if (verifier)
    verifier->note_failure(ip);
  return unauthorized_client(
    "the token is not valid. A stored token needs the headers X-Uid and "
    "X-Device-Flag");
}

} // namespace

waiting<result<client_caller, edit_error>>
authenticate_client(http_call& call) {
  auto given = read_credentials(call.request.client);
  if (!given)
    co_return given.error();
  const auto& verifier = call.options.jwt;
  // The limit would not slow down guessing if it let a right guess pass.
  const auto blocked
    = verifier && verifier->is_blocked(call.request.client.address);
  if (!blocked && !given->uid.empty() && given->device_flag
      && given->uid != call.options.config->http.manager_uid) {
    const auto user = co_await read_user(call, given->uid, *given->device_flag);
    if (!user)
      co_return edit_error_of(user.error());
    call.names_stored_user = user->exists;
    if (is_stored_token(*user, given->token)) {
      if ((user->channel_flags & command::channel_flags::ban) != 0)
        co_return banned_client();
      co_return client_caller{std::move(given->uid), *given->device_flag,
                              user->asked_device->level};
    }
    call.login_failure = cause_of_token(*user, given->token);
  }
  if (verifier && jwt::looks_like_jwt(given->token))
    co_return co_await authenticate_by_jwt(call, *given);
  co_return reject_stored_token(call, blocked);
}

} // namespace jindou::actors::http
