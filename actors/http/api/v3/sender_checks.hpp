#pragma once

#include "actors/chat/history/api/send_requests.hpp"
#include "actors/http/api/http_call.hpp"
#include "messages/pools/channel.hpp"

#include <span>

namespace jindou::actors::http {

/// Checks the messages that `request` has become as if its sender had sent
/// them, and gives each rejected one its verdict. It does nothing without the
/// dialect rule `back_end_is_checked`.
/// Shape: each batch has one message.
waiting<void> check_sender(http_call& call, const send_request& request,
                           std::span<submit_batch> all);

} // namespace jindou::actors::http
