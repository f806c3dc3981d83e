#pragma once

#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Rejects a call whose `channel_type` is that of an agent group or a thread
/// channel. It leaves a small body in `call.fields`.
waiting<result<void, api_error>> need_no_reserved_type(http_call& call);

} // namespace jindou::actors::http
