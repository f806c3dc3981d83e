#pragma once

#include <string>

namespace jindou::actors::http {

/// Returns the OpenAPI description of the client API. It takes the calls and
/// their fields from `routes`, and describes them as the description of
/// the manager API does.
const std::string& client_openapi_text();

} // namespace jindou::actors::http
