#pragma once

#include "actors/chat/history/api/edits/edit_requests.hpp"
#include "actors/http/api/http_call.hpp"

/// The rules for edits and recalls that users make themselves.
namespace jindou::actors::http {

/// Applies the rules of a SEND to a user's edit of `x`: the bans, the rate
/// limits, strict payloads and the veto. The message must also be the user's
/// own, and within `client-api.edit-age`.
waiting<result<void, api_error>> check_user_edit(http_call& call,
                                                 edit_request& request,
                                                 const stored_message& x);

/// Restricts a user's deletion to the messages that the user can see, and
/// rejects it if the user may not recall one of them.
waiting<result<void, api_error>> restrict_to_user(http_call& call,
                                                  delete_request& request);

} // namespace jindou::actors::http
