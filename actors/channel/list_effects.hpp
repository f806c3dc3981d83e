#pragma once

#include "actors/by_group.hpp"
#include "actors/proposals.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/command_parts.hpp"

#include <span>
#include <vector>

/// What changed lists of a channel mean for the conversations of those who are
/// on them, as in v2: a list that is emptied or reset leaves them. Pure.
namespace jindou::actors {

/// Says whether an order has new members, who have read what was there before
/// them.
bool has_new_members(const channel_key& channel,
                     std::span<const command::any> order);

/// What follows from an order that was carried out when `last_seq` was the last
/// of the channel.
std::vector<group_commands> effects_of(const channel_key& channel,
                                       std::span<const command::any> order,
                                       message_seq last_seq,
                                       const group_of_user& group_of);

} // namespace jindou::actors
