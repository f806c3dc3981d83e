#pragma once

#include "actors/node_api/node_call.hpp"

#include <span>
#include <string>
#include <vector>

/// The common reads of users, channels and history. Each is built from
/// `node_call::read`, so it has the same barrier and the same errors.
namespace jindou::actors {

/// Whether the group of a channel is down. That costs its channels, not a list
/// of many.
bool is_down(errc e);

/// Reads what is applied of a channel, without its lists.
waiting<result<channel_view>> fetch_view(node_call& call, channel_key channel);

/// Reads a user and the device record of one flag.
waiting<result<user_view>> read_user(node_call& call, std::string uid,
                                     std::uint8_t device_flag);

/// Returns the value that `keep_note` stored under `name`, or "" if there is
/// none.
waiting<result<std::string>> read_note(node_call& call, std::string name);

/// Reads a page of the conversations of a user; see `fetch_conversations`.
waiting<result<std::vector<conversation_view>>>
read_conversations(node_call& call, std::string uid, std::uint8_t kind,
                   channel_key after, std::size_t limit);

/// Where the channels of conversations end; see `channel_end`. Asks for few at
/// a time, so that nobody waits for many.
waiting<result<std::vector<channel_end>>>
read_ends(node_call& call, std::span<const conversation_view> of,
          last_ids ids = last_ids::wanted);

/// Reads a list of a channel, as `read_ends` does.
waiting<result<std::vector<list_member>>>
read_members(node_call& call, channel_key channel, command::list list);

/// Reads the first `limit` subscribers whose uid sorts after `after`.
waiting<result<std::vector<list_member>>> read_subscribers(node_call& call,
                                                           channel_key channel,
                                                           std::string after,
                                                           std::size_t limit);

/// Reads history of a channel, after the events that wait in its queue.
waiting<result<history>> read_history(node_call& call, history_range range);

/// Reads history past the queue of its channel: for many channels at once,
/// each of which would have to be made for it.
waiting<result<history>> read_applied(node_call& call, history_range range);

/// The same of many channels at once.
waiting<std::vector<result<history>>>
read_applied_all(node_call& call, const std::vector<history_range>& ranges);

/// Lets one of both read; where it is too large for one answer, fewer messages.
/// Halves the limit of `range` for that.
waiting<result<history>>
read_what_fits(node_call& call, history_range& range,
               waiting<result<history>> (*read)(node_call&, history_range));

} // namespace jindou::actors
