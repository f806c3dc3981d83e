#pragma once

#include "actors/chat/history/message_query.hpp"
#include "actors/http/api/http_call.hpp"
#include "messages/chat/history/command_tables.hpp"

#include <cstdint>
#include <span>
#include <vector>

/// Which messages of a channel a user does not get: those up to the user's
/// deletion of the conversation and, with `client-api.history = since-join`,
/// those from before the membership. The manager gets all, and these functions
/// read nothing for it. Only with `history_has_floor` do they treat a call of
/// the manager for a user like that user's own call.
namespace jindou::actors::http {

/// False if the caller is a guest whose token does not name the channel.
bool is_named_by_token(const http_call& call, const channel_key& channel);

/// Like `need_read_access`, but it also passes a user who may watch the group.
waiting<result<void>> need_watch_access(http_call& call, std::string uid,
                                        channel_key channel);

/// Returns the last message that the caller may not see, or 0. A watcher passes
/// only if `call.action` admits watchers. A public group hides nothing from
/// before a join, because strangers can read that too.
/// Errors: `errc::not_subscribed` if the caller may not read the channel.
waiting<result<message_seq>> hidden_up_to(http_call& call,
                                          const channel_key& channel);

/// Removes the lines that name members if the reader only watches the group,
/// and returns their sequence numbers. For the manager, the reader is
/// `login_uid`. Call `hidden_up_to` first.
waiting<result<std::vector<message_seq>>>
hide_member_lines(http_call& call, const channel_key& channel,
                  std::vector<stored_message>& from);

/// Like `find_messages`, without those that the caller may not see.
/// Errors: `errc::too_large` if a client names more than a page of messages.
waiting<result<std::vector<stored_message>>>
find_visible(http_call& call, const message_query& wanted);

/// True if the call's user sees no messages from before the join.
bool reads_since_join(const http_call& call);

/// Raises the `deleted_at` of each conversation to the position of the join. If
/// `uid` may not read a channel, it hides all messages of that channel.
waiting<result<void>> hide_before_join(http_call& call, std::string uid,
                                       std::vector<conversation_view>& page);

/// Returns the time before which the commands of a command channel are hidden,
/// or 0. Their sequence numbers are not those of the group. `periods` are the
/// caller's memberships, of which only the first has no exact beginning.
/// Units: ms since 1970.
waiting<result<std::uint64_t>>
commands_hidden_until(http_call& call, channel_key channel,
                      std::span<const keyed::membership_row> periods);

} // namespace jindou::actors::http
