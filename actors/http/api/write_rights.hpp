#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/basics/rejection_cause.hpp"

#include <string>

namespace jindou::actors::http {

/// Returns the error of a call that is rejected for the reason of a SEND. The
/// user history then shows the same cause as for that SEND.
api_error rejected_like_send(ruling why);

/// Checks `may_write` for one channel.
waiting<result<void, api_error>>
need_right_to_write(http_call& call, std::string uid, channel_key channel);

} // namespace jindou::actors::http
