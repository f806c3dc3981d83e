#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// Returns the error of a call that is rejected for the reason `e` of a SEND.
api_error rejected_like_send(errc e);

/// Checks `may_write` for one channel.
waiting<result<void, api_error>>
need_right_to_write(http_call& call, std::string uid, channel_key channel);

} // namespace jindou::actors::http
