#pragma once

#include "actors/pools/by_group.hpp"
#include "actors/pools/proposals.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <span>
#include <string>
#include <vector>

/// Computes how a change of a channel's lists changes the conversations of the
/// listed users. As in v2, users keep their conversations when the subscribers
/// are cleared or replaced. Reads skip such conversations (`may_read`). Pure.
namespace jindou::actors {

/// True if the commands add subscribers or observers who get a conversation.
/// The caller then needs the last sequence number, because earlier messages
/// count as read for them.
bool has_new_members(const channel_key& channel,
                     std::span<const command::any> commands);

/// True if the commands clear or replace a deny list that has removed
/// conversations. The caller then needs the users on the old list, because the
/// commands do not name the members who are no longer silenced.
bool replaces_deny_list(const channel_key& channel,
                        std::span<const command::any> commands);

/// Returns the conversation changes that follow from the applied commands.
/// `last_seq` is the last sequence number of the channel when they were
/// applied. `muted` has the members on the deny list that they have replaced.
std::vector<group_commands> effects_of(const channel_key& channel,
                                       std::span<const command::any> commands,
                                       message_seq last_seq,
                                       const group_of_user& group_of,
                                       std::span<const std::string> muted = {});

} // namespace jindou::actors
