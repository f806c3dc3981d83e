#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <string>

/// Finds the message that a stream event belongs to.
namespace jindou::actors::http {

/// Makes sure that later events find the streamed message `x` by its
/// `client_msg_no` alone. The group of a stored message does that by itself
/// from feature level 2 on. In the other cases, this function writes a note.
waiting<result<void>> keep_origin(http_call& call,
                                  const std::string& client_msg_no,
                                  const stream_origin& x, bool no_persist);

/// Returns the channel, sender and id of the message of the event `x`. An event
/// without a message is attributed to the system account.
/// Errors: `not_found` if the `client_msg_no` belongs to a recent message in a
/// different channel.
waiting<result<stream_origin>> origin_of(http_call& call,
                                         const command::event_put& x);

/// Searches a channel for the message that owns the streams of `client_msg_no`.
/// In the result, `may_be_removed` is true only if no owner was found.
waiting<result<stream_owner>>
find_stream_owner(http_call& call, const channel_key& channel,
                  const std::string& client_msg_no);

/// Returns the newest streamed message with `client_msg_no` that fits `wanted`,
/// whose sender and id can be missing. The `seq` of the result is 0 if there is
/// none. It needs no search if `newest`, from `find_stream_owner`, fits.
waiting<result<stream_owner>> find_streamed(http_call& call,
                                            const stream_origin& wanted,
                                            const std::string& client_msg_no,
                                            stream_owner newest);

/// Returns the stored channel of `x`. Unlike `origin_of`, it reads nothing if
/// `x` names the channel fully. Errors: those of `origin_of`.
waiting<result<channel_key>> channel_of_event(http_call& call,
                                              const command::event_put& x);

/// True if the stored id of the channel of `x` depends on a sender that `x`
/// does not name.
bool needs_origin(const command::event_put& x);

} // namespace jindou::actors::http
