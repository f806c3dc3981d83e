#include "actors/http/api/api_error.hpp"

#include "actors/http/api/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view needs_upgrade_code = "needs_upgrade";

bool is_temporary_errc(errc e) {
  return is_fault(e) || retryable(e);
}

std::string coded_error_json(const api_error& x, std::string_view text,
                             error_outcome outcome) {
  json_object res;
  res.number("status", x.status).text("code", x.code).text("msg", text);
  if (x.reason != 0)
    res.number("reason", x.reason);
  return res.text("outcome", to_string(outcome)).end();
}

std::string retry_after_line(const api_error& x) {
  const auto seconds = std::max<std::int64_t>((x.wait_ms + 999) / 1'000, 1);
  return "Retry-After: " + std::to_string(seconds) + "\r\n";
}

std::string header_lines_for(const api_error& x) {
  if (x.status == 401)
    return "WWW-Authenticate: Bearer\r\n";
  if (x.status == 405)
    return "Allow: POST, OPTIONS\r\n";
  const auto waits = x.status == 429 || x.status == 503 || x.wait_ms > 0;
  return waits ? retry_after_line(x) : std::string{};
}

/// The header is a constant, because `text` can have words of the caller.
http_answer with_hint(http_answer x, std::string_view text) {
  x.body = json_object{}.text("error", text).members_of(x.body).end();
  if (x.status == 400)
    x.header_lines = "X-WK-Error-Hint: see the field error in the body\r\n";
  return x;
}

http_answer in_manager_form(const api_error& x, error_form form,
                            error_outcome outcome) {
  const auto text = x.detail.empty() ? x.text : x.text + ": " + x.detail;
  switch (form) {
  case error_form::coded:
    return {x.status, coded_error_json(x, text, outcome)};
  case error_form::hinted:
    return with_hint({x.status, coded_error_json(x, text, outcome)}, text);
  case error_form::plugin_failed:
    return plain_rejection(502, text, outcome);
  case error_form::plugin_missing:
    return {400, plain_rejection(404, text, outcome).body};
  case error_form::v2:
    break;
  }
  // WuKongIM v2 has no such error, so its form can have the code.
  if (x.code == needs_upgrade_code)
    return {400, coded_error_json({400, x.code, {}}, text, outcome)};
  return plain_rejection(400, text, outcome);
}

} // namespace

api_error api_error::from(errc e) {
  auto res = error_of(e);
  res.unworded = e;
  return res;
}

error_outcome error_outcome_of(const api_error& x, bool may_have_written) {
  const auto lasts = x.code == needs_upgrade_code || x.cause == "limit_reached";
  return error_outcome_of(
    x.is_temporary.value_or(is_temporary_status(x.status) && !lasts),
    may_have_written);
}

http_answer response_for_manager(const api_error& x, error_form form,
                                 bool may_have_written) {
  auto res = in_manager_form(x, form, error_outcome_of(x, may_have_written));
  if (x.wait_ms > 0)
    res.header_lines = retry_after_line(x);
  return res;
}

http_answer response_for_user(const api_error& x, bool may_have_written) {
  const auto outcome = error_outcome_of(x, may_have_written);
  http_answer res{x.status, coded_error_json(x, x.text, outcome)};
  res.header_lines = header_lines_for(x);
  return res;
}

http_answer plain_rejection(unsigned status, std::string_view text,
                            error_outcome outcome) {
  json_object res;
  res.text("msg", text).number("status", status);
  return {status, res.text("outcome", to_string(outcome)).end()};
}

api_error with_cause(api_error x, std::string_view cause) {
  x.cause = cause;
  return x;
}

api_error invalid_request(std::string text) {
  return {400, "invalid_request", std::move(text)};
}

api_error not_accessible() {
  return {403, "channel_not_accessible",
          "the user is not a member, or the channel is disbanded"};
}

api_error not_allowed(std::string text) {
  return {403, "not_allowed", std::move(text)};
}

api_error channel_frozen() {
  return with_cause({403, "channel_frozen", "the group is frozen"},
                    to_string(errc::frozen));
}

api_error messages_are_final() {
  return with_cause(
    {403, "final_messages", "the messages of the group are final"},
    to_string(errc::final_messages));
}

api_error moderation_off() {
  return {403, "moderation_off", "this call needs the option moderation.on"};
}

api_error too_many_calls(std::int64_t wait_ms) {
  return {.status = 429,
          .code = "resource_exhausted",
          .text = "too many calls: wait, then try again",
          .summary = "the limit client-api.calls-per-second is reached",
          .wait_ms = wait_ms};
}

api_error unavailable(std::string text, std::string detail) {
  return {503, "unavailable", std::move(text), 0, std::move(detail)};
}

api_error unavailable_for(errc e) {
  if (e == errc::needs_upgrade)
    return error_of(e);
  auto res = unavailable(std::string{to_string(e)});
  res.is_temporary = is_temporary_errc(e);
  return res;
}

api_error error_of(errc e) {
  if (e == errc::needs_upgrade)
    return {503, needs_upgrade_code,
            "this call needs `upgrade finalize` in jindou-shell"};
  if (e == errc::frozen)
    return channel_frozen();
  if (e == errc::final_messages)
    return messages_are_final();
  if (e == errc::reserved_for_notes)
    return {409, "reserved_for_notes",
            "the id is reserved for the notes of a ticket. Only "
            "/channel/notes_set creates and changes them"};
  if (e == errc::disk_full) // Back ends retry if `msg` begins like this.
    return with_cause(unavailable("unavailable: the disk is full"),
                      "disk_full");
  auto res = is_temporary_errc(e) && e != errc::rate_limited
               ? unavailable_for(e)
               : invalid_request(std::string{to_string(e)});
  res.is_temporary = is_temporary_errc(e);
  return res;
}

api_error message_error_of(errc e) {
  switch (e) {
  case errc::not_found:
    return {404, "message_not_found", "the channel has no such message"};
  case errc::not_subscribed:
    return not_accessible();
  case errc::frozen:
    return channel_frozen();
  case errc::final_messages:
    return messages_are_final();
  case errc::version_conflict:
    return {409, "version_conflict", "the message has another version"};
  case errc::request_reused:
    return {409, "idempotency_conflict",
            "the request_id was used with another version or payload"};
  case errc::too_large:
    return with_cause(
      {429, "resource_exhausted", "the message has no version left"},
      "limit_reached");
  case errc::disk_full:
    return error_of(e);
  default:
    return unavailable_for(e);
  }
}

} // namespace jindou::actors::http
