#pragma once

#include "actors/http/server/error_outcome.hpp"
#include "actors/http/server/http_answer.hpp"
#include "messages/basics/errc.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The one error type of all calls, and its responses. Pure.
namespace jindou::actors::http {

/// Why a call has failed. Code decides by `status` and `code`. The texts are
/// only for people.
struct api_error {
  unsigned status = 0;
  /// It must be a literal, because the user history keeps it.
  std::string_view code;
  std::string text;
  /// The reason code that the veto has chosen, or 0.
  std::uint8_t reason = 0;
  /// Follows the text for the manager. A user does not get it, because it can
  /// name the state of the node.
  std::string detail = {};
  /// Replaces a text that names another user in the user history, where an
  /// erasure would not find that name.
  std::string_view summary = {};
  /// The time after which the call can succeed, if it is known.
  std::int64_t wait_ms = 0;
  /// The cause for the user history, if `code` would mislead. It must be
  /// static.
  std::string_view cause = {};
  /// The line of the word list that has matched. Only the user history has it.
  std::uint32_t word_line = 0;
  /// Whether the same request can succeed later, if `status` would mislead.
  std::optional<bool> is_temporary = {};
  /// Has a value until the table of the route has replaced this error.
  std::optional<errc> unworded = {};

  /// Makes the error for an `errc` that a handler passes on with `CO_TRY`. It
  /// begins as `error_of(e)`, so that it always has a status.
  static api_error from(errc e);

  std::string_view cause_or_code() const {
    return cause.empty() ? code : cause;
  }
};

/// How the manager API shows the errors of a call.
enum class error_form : std::uint8_t {
  /// As in WuKongIM v2: status 400 for everything, and no code.
  v2,
  /// The status and the code of the error. New calls use this form.
  coded,
  /// As v2 reports a failure of its search plugin: status 502.
  plugin_failed,
  /// As v2 reports that the plugin is missing: 400, and 404 in the body.
  plugin_missing,
  /// Like `coded`, with the member `error` and the hint of WuKongIM v3. A row
  /// with this form has `v2` without the rule `send_has_v3_response`.
  hinted,
};

/// `may_have_written` comes from `node_call::writes`.
error_outcome error_outcome_of(const api_error& x, bool may_have_written);
http_answer response_for_manager(const api_error& x,
                                 error_form form = error_form::v2,
                                 bool may_have_written = true);
http_answer response_for_user(const api_error& x, bool may_have_written = true);

/// Returns an error without a code, for a rejection before a handler runs.
http_answer plain_rejection(unsigned status, std::string_view text,
                            error_outcome outcome = error_outcome::final);

/// Returns `x` with a cause for the user history.
api_error with_cause(api_error x, std::string_view cause);

/// Returns the error with status 400.
api_error invalid_request(std::string text);

/// These two return errors with status 403.
api_error not_accessible();
api_error not_allowed(std::string text);

/// The response to a user who tries to change a frozen group.
api_error channel_frozen();

/// The response to a user who tries to edit or remove a final message.
api_error messages_are_final();

/// Returns the error with status 403 for a call that needs `moderation.on`.
api_error moderation_off();

/// Returns the error with status 429 for the limit on a user's calls.
api_error too_many_calls(std::int64_t wait_ms);

/// Returns the error with status 503.
api_error unavailable(std::string text, std::string detail = {});

/// Returns status 503 for any `e`, for calls that have no other status for it.
api_error unavailable_for(errc e);

/// Returns status 503 if the same request can succeed later, and otherwise 400.
api_error error_of(errc e);

/// The same for a call that reads or changes messages. It has the statuses and
/// codes of WuKongIM v3, by which the SDK decides whether to retry. An unknown
/// outcome has status 503, because the SDK keeps its request id only then.
api_error message_error_of(errc e);

} // namespace jindou::actors::http
