#pragma once

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/users/api/blocks/block_requests.hpp"
#include "actors/http/api/steps.hpp"
#include "messages/chat/groups/social_rules.hpp"

#include <string>
#include <string_view>
#include <vector>

/// The actions for user groups. Each returns the JSON of its response. The
/// policy has allowed it.
namespace jindou::actors::http {

/// The actions of /channel/get and /channel/members.
json_response describe_channels(http_call& call, channels_request request);
json_response list_members(http_call& call, members_request request);

/// The actions of /channel/create and /channel/role.
json_response create_group(http_call& call, command::group_create x);
json_response put_role(http_call& call, command::role_put x);

/// The actions of /channel/subscriber_add and subscriber_remove for a client.
json_response add_to_group(http_call& call, command::group_add x);
prepared<command::group_remove> classify_removal(http_call& call,
                                                 command::group_remove x);
json_response remove_from_group(http_call& call, command::group_remove x);

/// The action of /channel/delete for a client.
json_response disband_group(http_call& call, command::group_disband x);

/// Applies `moderation.on` to a client's change of a profile.
waiting<result<void, api_error>>
need_allowed_change(http_call& call, channel_key of,
                    const command::profile_change& x);

/// Returns the sentence for a group that has `members_max_of` members.
std::string full_group_text(const member_facts& group);

/// Passes a command through the channel's actor, which updates its lists and
/// the conversations of the users.
waiting<result<void>> change_group(http_call& call, channel_key group,
                                   event_type event, command::any x);

/// True if `client-api.member-lists-on` hides from the caller who the members
/// of a channel are, or if the caller only watches it.
bool hides_members(const http_call& call, const member_facts& of);

/// Carries out an order of the manager API that can reset the subscribers.
/// Members who stay keep their roles.
waiting<result<void>> carry_out_with_roles(http_call& call,
                                           channel_order order);

/// Proposes one command that no actor needs to know, and responds with
/// `{"status":200}`. `limit` is as in `social_error_of`.
json_response propose_change(http_call& call, data_owner owner, command::any x,
                             std::string_view limit = {});

/// Returns `social_error_of`, and counts a limit that was reached.
api_error social_failure(const http_call& call, errc e, std::string_view limit);

/// The same as the table of a route.
api_error social_failure(const http_call& call, errc e);

/// Returns the client's uid, or "" for the manager.
inline std::string acting_user(const http_call& call) {
  return call.caller.is_user() ? call.caller.user().uid : std::string{};
}

} // namespace jindou::actors::http
