#pragma once

#include "actors/http/api/http_call.hpp"

#include <string_view>

namespace jindou::actors::http {

/// Rejects a card of the back end whose `pressable_by` is malformed.
result<void, api_error> check_pressers(std::string_view payload);

} // namespace jindou::actors::http
