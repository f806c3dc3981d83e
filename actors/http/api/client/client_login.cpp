#include "actors/http/api/client/client_login.hpp"

#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/client/request_login.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/sessions/jwt/explanation.hpp"
#include "actors/sessions/session_events.hpp"
#include "actors/sessions/stored_token.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/policy/guests.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// Flag 1 (web) comes first, because a web login does not disconnect the user's
/// app sessions.
constexpr std::uint8_t flags_tried[]{1, 0, 2};

user_caller caller_of(std::string uid, std::uint8_t flag,
                      const token_holder& x) {
  return {.uid = std::move(uid),
          .device_flag = flag,
          .level = x.level,
          .device_id = x.device_id};
}

api_error banned_client() {
  return {403, "user_banned", "the user is banned"};
}

/// Returns the time after which one failure of an address no longer counts.
std::int64_t failure_wait_ms(http_context x) {
  const auto per_minute = x.options.config->jwt.failures_per_minute;
  return per_minute == 0 ? 0 : (60'000 + per_minute - 1) / per_minute;
}

api_error error_of_jwt(http_context x, jwt::rejection why, login_facts& found,
                       std::string_view token = {}) {
  found.failure = cause_of_jwt(why);
  auto text = jwt::explain(why, token, x.options.config->jwt);
  switch (jwt::errc_of(why)) {
  case errc::auth_failed:
    return unauthorized_client(std::move(text));
  case errc::banned:
    return banned_client();
  case errc::rate_limited:
    return {.status = 429,
            .code = "resource_exhausted",
            .text = std::move(text),
            .wait_ms = failure_wait_ms(x)};
  default:
    return unavailable(std::move(text));
  }
}

waiting<result<user_caller, api_error>>
authenticate_by_jwt(node_call& call, http_context x,
                    const client_credentials& given, login_facts& found) {
  jwt::credentials token{given.token, std::nullopt, x.request.client.address};
  if (!given.uid.empty())
    token.uid = given.uid;
  const auto claims
    = co_await jwt::authenticate(call, *x.options.jwt, token, x.options.words);
  if (!claims)
    co_return error_of_jwt(x, claims.error(), found, given.token);
  found.failure = {};
  co_return user_caller{(*claims)->uid, given.device_flag.value_or(0),
                        (*claims)->level.value_or(device_level::slave),
                        (*claims)->issued_s, (*claims)->guest_of};
}

/// The limit would not slow down guessing if it let a right guess pass.
bool has_guessed_too_often(http_context x) {
  return x.options.jwt && x.options.jwt->is_blocked(x.request.client.address);
}

/// With JWT login, a wrong token counts toward the limit of its address, as it
/// does in a CONNECT.
api_error reject_stored_token(http_context x, bool blocked,
                              login_facts& found) {
  const auto& verifier = x.options.jwt;
  const auto& ip = x.request.client.address;
  if (blocked)
    return error_of_jwt(
      x, verifier->reject(jwt::rejection::too_many_failures, ip), found);
  if (verifier)
    verifier->note_failure(ip);
  return unauthorized_client(
    "the token is not valid. A stored token needs the headers X-Uid and "
    "X-Device-Flag");
}

} // namespace

waiting<result<user_caller, api_error>>
authenticate_client(node_call& call, http_context x, login_facts& found) {
  CO_TRY(given, read_credentials(x.request.client));
  const auto blocked = has_guessed_too_often(x);
  if (!blocked && !given.uid.empty() && given.device_flag
      && !is_guest(given.uid)
      && given.uid != x.options.config->http.manager_uid) {
    const auto user = co_await read_user(call, given.uid, *given.device_flag);
    if (!user)
      co_return message_error_of(user.error());
    found.names_stored_user = user->exists;
    auto holder = check_stored_token(*user, given.token);
    if (!holder && holder.error() == errc::auth_failed)
      holder = check_stored_token(*user, percent_decoded(given.token));
    if (holder)
      co_return caller_of(std::move(given.uid), *given.device_flag, *holder);
    if (holder.error() == errc::banned)
      co_return banned_client();
    found.failure = cause_of_token(*user, given.token);
  }
  if (x.options.jwt && jwt::looks_like_jwt(given.token))
    co_return co_await authenticate_by_jwt(call, x, given, found);
  co_return reject_stored_token(x, blocked, found);
}

waiting<result<user_caller, api_error>>
authenticate_any_device(node_call& call, http_context x, std::string uid,
                        std::string token) {
  login_facts unused;
  if (has_guessed_too_often(x))
    co_return reject_stored_token(x, true, unused);
  for (const auto flag : flags_tried) {
    const auto user = co_await read_user(call, uid, flag);
    if (!user)
      co_return error_of(user.error(), x.options.node);
    const auto holder = check_stored_token(*user, token);
    if (holder)
      co_return caller_of(std::move(uid), flag, *holder);
    if (holder.error() == errc::banned)
      co_return banned_client();
  }
  co_return reject_stored_token(x, false, unused);
}

rate call_rate_of(const http_options& options, std::string_view uid) {
  if (is_exempt(*options.config, uid))
    return {};
  const auto& x = options.config->client_api;
  return {x.calls_per_second, x.call_burst};
}

} // namespace jindou::actors::http
