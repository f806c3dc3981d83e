#pragma once

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>
#include <string>
#include <string_view>

/// The rules for edits and recalls that users make themselves.
namespace jindou::actors::http {

/// Rejects a change of `x` unless the user of the call's token has sent it
/// within `client-api.edit-age`.
std::optional<edit_error> objection_to_change(const http_call& call,
                                              const stored_message& x);

/// Applies `auth.strict-payloads` to the payload of an edit. An edited message
/// is stored, so it cannot be a command.
std::optional<edit_error> objection_to_payload(const http_call& call,
                                               std::string_view payload);

/// Applies the rules of a SEND to an edit of `x` through the client API: the
/// bans, the rate limits, strict payloads, the veto and the lists. The message
/// must also be the user's own, and within `client-api.edit-age`.
waiting<result<void, edit_error>> check_client_edit(http_call& call,
                                                    edit_request& request,
                                                    const stored_message& x);

/// Checks the bans of `uid`, and the flags and lists of the channel, as for a
/// SEND. The check does not count toward the rate limits of SENDs.
waiting<result<void, edit_error>>
need_right_to_send(http_call& call, std::string uid, channel_key channel);

/// Restricts a deletion through the client API to the messages that the user
/// can see, and rejects it if the user may not recall one of them.
waiting<result<void, edit_error>> restrict_to_client(http_call& call,
                                                     delete_request& request);

/// The same below /demo/, where nobody is a moderator.
waiting<result<void, edit_error>>
restrict_to_demo_user(http_call& call, delete_request& request);

} // namespace jindou::actors::http
