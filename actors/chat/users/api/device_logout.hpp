#pragma once

#include "actors/chat/users/api/user_requests.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Carries out `/user/device_quit`.
waiting<result<void>> quit_devices(http_call& call,
                                   const device_quit_request& request);

/// Removes the push registrations of the devices that a new token replaces.
/// Call it after the token is stored, so that they cannot register again.
waiting<result<void>> end_pushes(http_call& call, std::string uid,
                                 std::uint8_t device_flag);

} // namespace jindou::actors::http
