#pragma once

#include "messages/log/social_queries.hpp"
#include "storage/state/state.hpp"

#include <string_view>
#include <vector>

/// Reads user groups and conversation settings, for queries and for commands.
namespace jindou::storage {

result<member_facts> member_facts_of(state& in, const channel_key& channel,
                                     std::string_view uid);

/// Copies the claims in the profile of `user` to the user's view.
result<void> add_last_claims(state& in, const channel_key& user, user_view& to);

result<member_facts> view_of(const fetch_member_facts& what, state& of);
result<std::vector<keyed::settings_row>> view_of(const fetch_settings& what,
                                                 state& of);
result<channel_event_page> view_of(const fetch_channel_events& what, state& of);

} // namespace jindou::storage
