#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/command.hpp"
#include "messages/pools/channel.hpp"
#include "messages/wire/frame.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Requests as values, checked as v2 checks them. Pure.
namespace jindou::actors::http {

// -- which channel a request names --------------------------------------------

/// Reads `channel_id` and `channel_type`, unchecked.
channel_key read_channel(json_fields& x);

/// The same of a query, with an id that can be stored.
result<channel_key, bad_request> parse_channel_query(std::string_view query);

/// What a user does with the channel that it names.
enum class channel_use : std::uint8_t { read, send };

/// Returns the stored channel that `uid` means. An id with both ends (`a@b`) is
/// the stored one; else the id of a person channel names the other end, as does
/// that of an agent channel for a sender. Calls that speak for no user mean the
/// channel as it is written.
channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use);

// -- users --------------------------------------------------------------------

/// `uid`, which must not be blank.
std::string parse_uid(json_fields& x);

/// A body that is an array of uids.
std::vector<std::string> parse_names(json_fields& x);

struct user_token_request {
  std::string uid;
  std::string token;
  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
};

/// POST /user/token.
user_token_request parse_user_token(json_fields& x);

/// Whose devices are logged out.
struct device_quit_request {
  std::string uid;
  std::vector<std::uint8_t> device_flags;
};

/// POST /user/device_quit: the flag -1 stands for 0, 1 and 2.
device_quit_request parse_device_quit(json_fields& x);

// -- channels: such a request is the order that it gives ----------------------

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

/// POST /channel: the record with all its flags, then the subscribers.
channel_order parse_channel(json_fields& x);

/// POST /channel/info: the record alone, id and type unchecked.
channel_order parse_channel_flags(json_fields& x);

/// POST /channel/delete: marks it as disbanded.
channel_order parse_channel_delete(json_fields& x);

/// POST /channel/subscriber_*. Adding makes the record if it is missing.
channel_order parse_subscriber_add(json_fields& x);
channel_order parse_subscriber_remove(json_fields& x);
channel_order parse_subscriber_remove_all(json_fields& x);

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

// -- messages -----------------------------------------------------------------

/// A message of the business back end.
struct send_request {
  wire::header_flags flags;
  std::string from_uid;
  std::string channel_id;
  std::uint8_t channel_type = 0;
  std::string payload;
  std::string client_msg_no;
  std::uint32_t expire = 0;
  bool stream = false;
  /// Receivers instead of a channel.
  std::vector<std::string> subscribers;
};

/// POST /message/send.
send_request parse_send(json_fields& x);

/// POST /message/sendbatch: a person message to each of `subscribers`.
send_request parse_send_batch(json_fields& x);

/// Who asks for missed commands, and for how many.
struct command_sync_request {
  std::string uid;
  std::size_t limit = 0;
};

/// POST /message/sync.
command_sync_request parse_command_sync(json_fields& x);

/// POST /message/syncack: whose last /message/sync has arrived.
std::string parse_command_ack(json_fields& x);

} // namespace jindou::actors::http
