#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The requests and errors of the calls for user groups. A request that changes
/// something is its command. The action fills in `by`, so that no field of a
/// body can grant a right. Pure.
namespace jindou::actors::http {

/// The maximum number of channels in /channel/get, and of members in one page.
constexpr std::size_t social_rows_max = 100;

/// Reads a channel under the id that the request gives it.
channel_key read_named_channel(json_fields& x);

/// Rejects a uid that cannot log in.
void need_valid_uid(json_fields& x, std::string_view uid);

/// One channel of /channel/get.
struct wanted_channel {
  /// The channel as the request names it.
  channel_key named;
  /// The channel that stores the messages. It can be a foreign chat.
  channel_key stored;
  /// See `wanted_profile::via`.
  channel_key via = {};
};

/// POST /channel/get.
struct channels_request {
  /// The user whose role and settings are wanted, or "".
  std::string uid;
  std::vector<wanted_channel> channels;
};

channels_request parse_channels(json_fields& x);

/// POST /channel/members.
struct members_request {
  channel_key channel;
  std::string after;
  std::size_t limit = 0;
};

members_request parse_members(json_fields& x);

/// POST /channel/create.
command::group_create parse_group_create(json_fields& x);

/// POST /channel/subscriber_add and subscriber_remove of the client API.
command::group_add parse_group_add(json_fields& x);
command::group_remove parse_group_remove(json_fields& x);

/// POST /channel/role.
command::role_put parse_role(json_fields& x);

/// POST /channel/silence and /channel/join.
command::group_silence parse_group_silence(json_fields& x);
command::group_join parse_group_join(json_fields& x);

/// POST /channel/delete of the client API.
command::group_disband parse_group_disband(json_fields& x);

/// Returns the error for a rejection of one of these commands, or a failure of
/// the node. `limit` is the sentence for `errc::too_large`.
api_error social_error_of(errc e, std::string_view limit = {});

/// Returns the error for a ticket whose notes cannot get their id.
api_error notes_id_taken();

/// Moves the users in `first` to the first command of a reset of subscribers.
/// Such a reset empties the list and adds one part after the other, so a user
/// in a later part would lose its role in between.
void move_to_first_part(std::vector<command::any>& commands,
                        const std::vector<std::string>& first);

} // namespace jindou::actors::http
