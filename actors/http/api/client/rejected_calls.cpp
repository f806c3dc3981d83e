#include "actors/http/api/client/rejected_calls.hpp"

#include "actors/http/api/client/client_credentials.hpp"
#include "actors/jwt/claims.hpp"
#include "actors/jwt/token.hpp"

#include <string>

namespace jindou::actors::http {

namespace {

/// Returns the uid that a request names, which is not verified.
std::string claimed_uid(http_context call, const client_credentials& x) {
  if (!x.uid.empty() || !call.options.jwt)
    return x.uid;
  const auto parts = jwt::parse_token(x.token);
  const auto claims = parts ? jwt::parse_object(parts->payload) : std::nullopt;
  return claims ? jwt::uid_in(*claims, call.options.config->jwt).value_or("")
                : "";
}

/// Returns only texts that quote nothing from the request, because an erasure
/// would not find a uid in them.
std::string_view recorded_error_text(const api_error& x) {
  if (x.status != 403 && x.status != 409)
    return {};
  return x.summary.empty() ? std::string_view{x.text} : x.summary;
}

} // namespace

void record_rejected_call(http_context call, const route* row,
                          const login_facts& login, const api_error& why) {
  auto& to = *call.options.user_events;
  if (!to.is_on())
    return;
  history_event x;
  x.kind = history_kind::call_rejected;
  x.cause = login.failure.empty() ? why.code : login.failure;
  x.code = static_cast<std::uint16_t>(why.status);
  x.address = call.request.client.address;
  x.target = row == nullptr ? "" : row->user_path;
  x.label = recorded_error_text(why);
  const auto given = read_credentials(call.request.client);
  x.device_flag = given ? given->device_flag : std::nullopt;
  if (!login.uid.empty()) {
    x.uid = login.uid;
    return to.record(x);
  }
  const auto uid = given ? claimed_uid(call, *given)
                         : percent_decoded(call.request.client.uid);
  x.uid = uid;
  to.record(x, login.names_stored_user ? uid_proof::stored : uid_proof::none);
}

} // namespace jindou::actors::http
