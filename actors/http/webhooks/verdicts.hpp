#pragma once

#include "actors/pools/user/veto.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::webhooks {

/// Returns the JSON text of a response body without byte order marks, which
/// .NET and PHP back ends often send. If the mark announces UTF-16, the text is
/// converted.
std::string json_of_body(std::string_view body);

/// Parses the response to `msg.veto`. It must be a JSON array of `count`
/// elements. Each is a boolean, or an object with the boolean `allow` and
/// optionally `reason` or `payload`. Returns no value for any other body.
///
/// A wrong `reason` or `payload` affects only its own message, and never lets
/// it pass. If that message was allowed, it gets `errc::unavailable`.
std::optional<veto_verdicts> read_verdicts(std::string_view body,
                                           std::size_t count);

/// Parses the response to `msg.before_send`. It must be a JSON object with the
/// boolean `allow`, and optionally `payload` or `reason_code`. Returns no value
/// for any other body.
///
/// Two invalid bodies never let the message pass. A rejection with another
/// field gets `errc::unavailable`. A payload of more than 32,767 bytes gets
/// `errc::too_large`.
std::optional<veto_verdict> read_decision(std::string_view body);

} // namespace jindou::actors::webhooks
