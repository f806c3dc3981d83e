#pragma once

#include <string_view>

namespace jindou::actors::http {

/// Returns the text of `openapi.json`, which the build embeds in the program.
/// Tests compare that file with the routes and with the responses of a node.
std::string_view openapi_text();

} // namespace jindou::actors::http
