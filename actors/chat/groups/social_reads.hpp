#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/tables/feature_rows.hpp"

#include <map>
#include <string>
#include <vector>

/// The common reads of roles and conversation settings. A Raft group below
/// feature level 3 has none.
namespace jindou::actors {

waiting<result<member_facts>>
read_member_facts(node_call& call, channel_key channel, std::string uid);

/// Reads the owner and the administrators of a group.
waiting<result<std::vector<keyed::role_row>>> read_roles(node_call& call,
                                                         channel_key group);

/// Reads the observers of a group, sorted.
waiting<result<std::vector<keyed::observer_row>>>
read_observers(node_call& call, channel_key group);

/// Returns the profiles in the order of `channels`. A missing one is empty.
waiting<result<std::vector<keyed::profile_row>>>
read_profiles(node_call& call, std::vector<channel_key> channels);

using settings_by_channel = std::map<channel_key, keyed::settings_row>;

/// Reads the settings of a user for those of `channels` that have any.
waiting<result<settings_by_channel>>
read_settings(node_call& call, std::string uid,
              std::vector<channel_key> channels);

/// Returns the users who have muted a channel, sorted. It reads what this node
/// has applied, without a barrier.
waiting<result<std::vector<std::string>>> read_muting_users(node_call& call,
                                                            channel_key of);

} // namespace jindou::actors
