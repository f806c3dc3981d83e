#pragma once

#include "actors/chat/imports/api/imported_state.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// The action of POST /import/state. Returns the JSON of the response.
/// Errors: `errc::too_large` if the caller must ask for less.
waiting<result<std::string>>
read_imported_state(http_call& call, imported_state_request request);

} // namespace jindou::actors::http
