#pragma once

#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/history/api/wanted_messages.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstdint>

/// What `reads_have_v3_checks` adds to the manager's requests for messages.
namespace jindou::actors::http {

/// The page of WuKongIM v3 for a request without `limit`.
constexpr std::uint32_t v3_page_rows = 100;

/// Checks a request of `/channel/messagesync`, and fills in its limit.
result<void, api_error> check_as_v3(const http_call& call, sync_request& x);

/// Checks a request of `/messages`.
result<void, api_error> check_as_v3(const http_call& call,
                                    const wanted_messages& x);

} // namespace jindou::actors::http
