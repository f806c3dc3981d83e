#pragma once

#include "messages/basics/errc.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the JSON text of a response body without byte order marks, which
/// .NET and PHP back ends often send. If the mark announces UTF-16, the text is
/// converted.
std::string json_of_body(std::string_view body);

/// Parses the response to `msg.veto`. It must be a JSON array of `count`
/// booleans, where `true` allows a message and `false` rejects it. Returns no
/// value for any other body.
std::optional<std::vector<errc>> read_verdicts(std::string_view body,
                                               std::size_t count);

} // namespace jindou::actors::webhooks
