#pragma once

#include "actors/chat/groups/api/group_lines.hpp"
#include "actors/http/api/http_call.hpp"
#include "messages/catalog/command.hpp"

/// The changes of channels after which `client-api.group-lines-on` writes a
/// line into a user group. The line follows the change, so a failure loses only
/// the line, and the call still succeeds.
namespace jindou::actors::http {

/// Like `carry_out`, for an order that can change the subscribers.
waiting<result<void>> carry_out_with_lines(http_call& call,
                                           channel_order order);

/// Writes `lines` if `done` has changed the group, and returns its first error.
/// Of two equal calls at the same time, both plan a line, and one writes it.
waiting<result<void>> write_lines(http_call& call, channel_key group,
                                  std::vector<group_line> lines,
                                  const result<applied_list>& done);

/// Proposes the change of a profile.
waiting<result<void>> propose_with_line(http_call& call,
                                        command::profile_put x);

} // namespace jindou::actors::http
