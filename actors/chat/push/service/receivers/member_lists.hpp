#pragma once

#include "actors/chat/push/service/push_rules.hpp"
#include "actors/services/log_feeds/receiver_lists.hpp"

#include <cstddef>
#include <map>

namespace jindou::actors::device_push {

using member_lists = std::map<channel_key, arrival>;

/// False if the message itself says who its receivers are.
bool needs_members(const arrival& x);

/// Sets `is_large` or `members` of each entry. A channel that cannot be read
/// gets neither. A long list is not read, because that would delay SENDs.
/// Alerted observers are among `members`, but do not count toward the limit.
waiting<void> read_member_lists(node_call call, webhooks::receiver_lists& from,
                                std::size_t members_max, member_lists& to);

} // namespace jindou::actors::device_push
