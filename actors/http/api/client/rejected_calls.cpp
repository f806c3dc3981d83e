#include "actors/http/api/client/rejected_calls.hpp"

#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/jwt/encoding.hpp"
#include "actors/jwt/token.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace jindou::actors::http {

namespace {

/// The error codes of the client API, because a cause must be a static text.
constexpr auto recorded_error_codes = std::to_array<std::string_view>(
  {"channel_not_accessible", "content_epoch_conflict", "file_too_large",
   "files_off", "idempotency_conflict", "invalid_cursor", "invalid_request",
   "limit_reached", "member_not_found", "message_not_found",
   "message_not_updatable", "not_allowed", "not_found", "resource_exhausted",
   "unauthorized", "unavailable", "user_banned", "version_conflict"});

/// Returns the uid that a request names, which is not verified.
std::string claimed_uid(const http_call& call, const client_credentials& x) {
  if (!x.uid.empty() || !call.options.jwt)
    return x.uid;
  const auto parts = jwt::parse_token(x.token);
  const auto claims = parts ? jwt::parse_object(parts->payload) : std::nullopt;
  return claims
           ? claims->text_of(call.options.config->jwt.uid_claim).value_or("")
           : "";
}

/// Returns only texts that quote nothing from the request, because an erasure
/// would not find a uid in them.
std::string recorded_error_text(unsigned status, json_fields& fields) {
  const std::string before_uid = "the user may not send messages to ";
  auto res = status == 403 || status == 409 ? fields.name("msg") : "";
  return res.starts_with(before_uid) ? before_uid + "a new member" : res;
}

} // namespace

void record_if_rejected(const http_call& call, const client_call* row,
                        const http_answer& answer) {
  auto& to = *call.options.user_events;
  if (answer.status < 400 || !to.is_on())
    return;
  json_fields fields{answer.body};
  const auto* code
    = std::ranges::find(recorded_error_codes, fields.name("code"));
  const auto text = recorded_error_text(answer.status, fields);
  history_event x;
  x.kind = history_kind::call_rejected;
  x.cause = call.login_failure;
  if (x.cause.empty())
    x.cause = code == recorded_error_codes.end() ? "other" : *code;
  x.code = static_cast<std::uint16_t>(answer.status);
  x.address = call.request.client.address;
  x.target = row == nullptr ? "" : row->path;
  x.label = text;
  const auto given = read_credentials(call.request.client);
  x.device_flag = given ? given->device_flag : std::nullopt;
  if (call.client) {
    x.uid = call.client->uid;
    return to.record(x);
  }
  const auto uid = given ? claimed_uid(call, *given)
                         : percent_decoded(call.request.client.uid);
  x.uid = uid;
  to.record(x, call.names_stored_user ? uid_proof::stored : uid_proof::none);
}

} // namespace jindou::actors::http
