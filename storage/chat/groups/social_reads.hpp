#pragma once

#include "messages/chat/groups/social_queries.hpp"
#include "storage/state/state.hpp"

#include <string_view>
#include <vector>

/// Reads user groups, for queries and for commands.
namespace jindou::storage {

result<member_facts> member_facts_of(state& in, const channel_key& channel,
                                     std::string_view uid);

/// Returns the label list of a group.
result<std::string> labels_of(keyed_tables& in, const channel_key& group);

/// Reads only `member_facts::has_roles`.
result<bool> has_roles(state& in, const channel_key& channel);

/// Reads only `member_facts::slow_seconds`, for a group that has these flags.
result<std::uint32_t> slow_seconds_of(keyed_tables& in,
                                      const channel_key& group,
                                      std::uint32_t flags);

/// Copies the claims in the profile of `user` to the user's view.
result<void> add_last_claims(state& in, const channel_key& user, user_view& to);

/// Sets `never_seen` for a user who has no record.
result<void> add_never_seen(state& in, std::string_view uid, user_view& to);

/// Returns the first `limit` members in the order of `fetch_successors`. Below
/// feature level 4, only the time of the join and the uid decide.
result<std::vector<successor_candidate>> successors_of(state& in,
                                                       const channel_key& group,
                                                       chan_t chan_no,
                                                       std::size_t limit);

result<std::vector<successor_candidate>> view_of(const fetch_successors& what,
                                                 state& of);
result<member_facts> view_of(const fetch_member_facts& what, state& of);
result<channel_event_page> view_of(const fetch_channel_events& what, state& of);

} // namespace jindou::storage
