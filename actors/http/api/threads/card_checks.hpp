#pragma once

#include "actors/http/api/http_call.hpp"

#include <string_view>

namespace jindou::actors::http {

/// Rejects a card of the back end if the node cannot enforce its
/// `pressable_by`.
result<void, api_error> check_pressers(const http_call& call,
                                       std::string_view payload);

} // namespace jindou::actors::http
