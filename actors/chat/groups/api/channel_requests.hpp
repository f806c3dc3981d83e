#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/catalog/command.hpp"
#include "messages/pools/channel.hpp"

#include <string>
#include <vector>

/// Requests about channels, checked as v2 checks them. Such a request is the
/// order that it gives. Pure.
namespace jindou::actors::http {

/// Puts `uids` on a list; with `reset` they become the list.
/// Shape: no command has more than `limits::uids_per_command_max`.
void append_members(std::vector<command::any>& to, const channel_key& channel,
                    command::list list, bool reset,
                    const std::vector<std::string>& uids);

/// The same as an order, and one that takes them off the list.
channel_order add_order(const channel_key& channel, command::list list,
                        const std::vector<std::string>& uids,
                        bool reset = false);
channel_order remove_order(const channel_key& channel, command::list list,
                           const std::vector<std::string>& uids);

/// An order that begins with a `channel_put`.
struct channel_request {
  channel_order order;
  /// The flags that stay as they are. The parser sets those of `ban` and
  /// `send_ban` that the request does not name.
  std::uint32_t omitted_bans = 0;
};

/// Returns the order of `x`, with commands that leave the omitted bans as they
/// are. They need feature level 4.
channel_order keeping_omitted_bans(channel_request x);

/// POST /channel: the record with all its flags, then the subscribers.
channel_request parse_channel(json_fields& x);

/// POST /channel/info: the record alone, id and type unchecked.
channel_request parse_channel_flags(json_fields& x);

/// POST /channel/delete: marks it as disbanded.
channel_order parse_channel_delete(json_fields& x);

/// POST /channel/subscriber_*. Adding makes the record if it is missing.
channel_order parse_subscriber_add(json_fields& x);
channel_order parse_subscriber_remove(json_fields& x);
channel_order parse_subscriber_remove_all(json_fields& x);

/// Parses `/channel/subscribers`.
channel_key parse_subscriber_list(json_fields& x);

/// POST /tmpchannel/subscriber_set.
channel_order parse_temp_subscribers(json_fields& x);

/// POST /channel/blacklist_* and whitelist_*. Setting no uids empties the list.
channel_order parse_list_add(json_fields& x, command::list list);
channel_order parse_list_set(json_fields& x, command::list list);
channel_order parse_list_remove(json_fields& x, command::list list);
channel_order parse_list_clear(json_fields& x, command::list list);

/// One of these for the deny list.
template <auto Parse>
channel_order deny_list(json_fields& x) {
  return Parse(x, command::list::deny);
}

/// One of these for the allow list.
template <auto Parse>
channel_order allow_list(json_fields& x) {
  return Parse(x, command::list::allow);
}

} // namespace jindou::actors::http
