#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/policy/policy.hpp"

/// Enforces the policy in a call, and words its decisions.
namespace jindou::actors::http {

/// Checks an action for the user and the chat of `call.access`. `steps` does
/// that for `call.action`, so a handler needs it only for a further question.
waiting<result<void, api_error>> need_right(http_call& call,
                                            policy::action what);

/// Returns the error of a call that is rejected for the reason of a SEND. The
/// user history then shows the same cause as for that SEND.
api_error rejected_like_send(ruling why);

} // namespace jindou::actors::http
