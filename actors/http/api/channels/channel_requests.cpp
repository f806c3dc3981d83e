#include "actors/http/api/channels/channel_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <charconv>

namespace jindou::actors::http {

namespace {

namespace flag_bits = command::channel_flags;

constexpr auto uint8_max = std::int64_t{UINT8_MAX};
constexpr auto uint32_max = std::int64_t{UINT32_MAX};

void need_id(json_fields& x, const channel_key& key) {
  x.refuse_if(is_blank(key.id), "channel_id must not be empty");
}

void need_plain_id(json_fields& x, const channel_key& key) {
  need_id(x, key);
  x.refuse_if(has_special_characters(key.id),
              "channel_id must not contain @, # or &");
}

/// What is said there would be taken for commands to the rest of the name.
void need_no_command(json_fields& x, const channel_key& key) {
  x.refuse_if(is_command_channel(key.id), "channel_id must not end in ____cmd");
}

void need_type(json_fields& x, const channel_key& key) {
  x.refuse_if(key.type == 0, "channel_type must not be 0");
}

void need_no_person(json_fields& x, const channel_key& key) {
  x.refuse_if(key.type == channel_type::person,
              "person channels have no subscribers of their own");
}

void need_uids(json_fields& x, const std::vector<std::string>& uids) {
  x.refuse_if(uids.empty(), "at least one uid is needed");
}

std::uint32_t read_flags(json_fields& x) {
  std::uint32_t flags = flag_bits::exists;
  flags |= x.flag("large") ? flag_bits::large : 0;
  flags |= x.flag("ban") ? flag_bits::ban : 0;
  flags |= x.flag("disband") ? flag_bits::disband : 0;
  flags |= x.flag("send_ban") ? flag_bits::send_ban : 0;
  flags |= x.flag("allow_stranger") ? flag_bits::allow_stranger : 0;
  return flags;
}

/// Calls `f(first part), f(second part), ...`.
template <class F>
void for_each_part(const std::vector<std::string>& uids, F f) {
  constexpr auto step
    = static_cast<std::ptrdiff_t>(limits::uids_per_command_max);
  for (auto i = uids.begin(); i != uids.end();) {
    auto end = i + std::min(step, uids.end() - i);
    f(std::vector<std::string>(i, end));
    i = end;
  }
}

/// Only changes of subscribers are events of their own.
channel_order list_order(const channel_key& channel, command::list list,
                         event_type event) {
  auto own = list == command::list::subscriber;
  return {channel, own ? event : event_type::channel_update, {}, {}};
}

channel_order order_of(const channel_key& channel, event_type event,
                       command::any first) {
  channel_order out{channel, event, {}, {}};
  out.commands.push_back(std::move(first));
  return out;
}

void check_channel_of(json_fields& x, const send_request& request) {
  // The id of an agent channel names both ends: `user@agent`.
  auto whole = request.channel_type == channel_type::agent
               && split_channel_id(request.channel_id)
               && request.channel_id.find_first_of("#&") == std::string::npos;
  x.refuse_if(!whole && has_special_characters(request.channel_id),
              "channel_id must not contain @, # or &");
  need_plain_sender(x, request.channel_type, request.from_uid);
}

/// Bytes of the names that a RECV has beside the payload.
std::size_t name_bytes_of(const send_request& x) {
  constexpr std::size_t made_number = 33; // where none is given
  auto channel = std::max(x.channel_id.size(), x.from_uid.size());
  for (const auto& uid : x.subscribers)
    channel = std::max(channel, uid.size());
  return x.from_uid.size() + channel
         + std::max(x.client_msg_no.size(), made_number);
}

/// What receivers could not take is refused here.
void check_payload_of(json_fields& x, const send_request& request) {
  auto most = limits::payload_bytes_beside(name_bytes_of(request));
  x.refuse_if(request.payload.empty(), "payload must not be empty");
  x.refuse_if(request.payload.size() > most, "field payload is too long");
}

void check_receivers_of(json_fields& x, const send_request& request) {
  auto to_channel = !is_blank(request.channel_id);
  auto to_list = !request.subscribers.empty();
  x.refuse_if(!to_channel && !to_list,
              "channel_id or subscribers must be given");
  x.refuse_if(to_channel && to_list,
              "channel_id and subscribers must not be given both");
  x.refuse_if(to_list && !request.flags.sync_once,
              "subscribers need header.sync_once = 1");
}

} // namespace

channel_key read_channel(json_fields& x) {
  channel_key key;
  key.id = x.name("channel_id");
  key.type = static_cast<std::uint8_t>(x.number("channel_type", 0, uint8_max));
  return key;
}

result<channel_key, bad_request> parse_channel_query(std::string_view query) {
  channel_key key;
  key.id = query_value(query, "channel_id").value_or("");
  auto type = query_value(query, "channel_type").value_or("0");
  auto end = type.data() + type.size();
  auto read = std::from_chars(type.data(), end, key.type);
  if (read.ec != std::errc{} || read.ptr != end)
    return bad_request{"channel_type must be a whole number up to 255"};
  if (is_blank(key.id) || !is_storable(key.id))
    return bad_request{"channel_id must be a name that can be stored"};
  return key;
}

channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use) {
  if (split_channel_id(named.id))
    return named;
  if (use == channel_use::send)
    return {named.type, stored_channel_id(uid, named.id, named.type)};
  if (named.type != channel_type::person)
    return named;
  auto id = person_channel_id(uid, without_command_suffix(named.id));
  return {named.type, is_command_channel(named.id) ? command_channel_id(id)
                                                   : std::move(id)};
}

std::string parse_uid(json_fields& x) {
  return needed_name(x, "uid");
}

std::vector<std::string> parse_names(json_fields& x) {
  return x.as_names();
}

user_token_request parse_user_token(json_fields& x) {
  user_token_request out;
  out.uid = x.name("uid");
  out.token = x.text("token", limits::wire_string_bytes_max);
  out.device_flag
    = static_cast<std::uint8_t>(x.number("device_flag", 0, uint8_max));
  out.level = x.number("device_level", 0, uint8_max) == 1 ? device_level::master
                                                          : device_level::slave;
  x.refuse_if(is_blank(out.uid), "uid must not be empty");
  x.refuse_if(out.token.empty(), "token must not be empty");
  x.refuse_if(has_special_characters(out.uid),
              "uid must not contain @, # or &");
  x.refuse_if(!is_speakable(out.uid),
              "uid must not contain control characters, nor end in ____cmd");
  x.refuse_if(out.uid == well_known::system_uid,
              "the system account has no token");
  return out;
}

device_quit_request parse_device_quit(json_fields& x) {
  device_quit_request out;
  out.uid = parse_uid(x);
  auto flag = x.number("device_flag", -1, uint8_max);
  if (flag < 0)
    out.device_flags = {0, 1, 2};
  else
    out.device_flags = {static_cast<std::uint8_t>(flag)};
  return out;
}

void append_members(std::vector<command::any>& to, const channel_key& channel,
                    command::list list, bool reset,
                    const std::vector<std::string>& uids) {
  if (reset && uids.empty())
    to.emplace_back(command::members_clear{channel, list});
  for_each_part(uids, [&](std::vector<std::string> part) {
    to.emplace_back(
      command::members_add{channel, list, reset, std::move(part)});
    reset = false; // the later parts come on top of the first
  });
}

channel_order add_order(const channel_key& channel, command::list list,
                        const std::vector<std::string>& uids, bool reset) {
  auto out = list_order(channel, list, event_type::subscriber_add);
  append_members(out.commands, channel, list, reset, uids);
  return out;
}

channel_order remove_order(const channel_key& channel, command::list list,
                           const std::vector<std::string>& uids) {
  auto out = list_order(channel, list, event_type::subscriber_remove);
  for_each_part(uids, [&](std::vector<std::string> part) {
    out.commands.emplace_back(
      command::members_remove{channel, list, std::move(part)});
  });
  return out;
}

channel_order parse_channel(json_fields& x) {
  auto key = read_channel(x);
  auto out = order_of(key, event_type::channel_create,
                      command::channel_put{key, read_flags(x), false});
  auto reset = x.flag("reset");
  auto uids = x.names("subscribers");
  need_plain_id(x, key);
  need_no_command(x, key);
  need_type(x, key);
  if (!uids.empty())
    need_no_person(x, key);
  append_members(out.commands, key, command::list::subscriber, reset, uids);
  return out;
}

channel_order parse_channel_flags(json_fields& x) {
  auto key = read_channel(x);
  command::channel_put put{key, read_flags(x), false};
  need_no_command(x, key);
  return order_of(key, event_type::channel_update, std::move(put));
}

channel_order parse_channel_delete(json_fields& x) {
  auto key = read_channel(x);
  need_id(x, key);
  x.refuse_if(key.type == channel_type::person,
              "person channels cannot be deleted");
  return order_of(key, event_type::channel_delete,
                  command::channel_disband{key});
}

channel_order parse_subscriber_add(json_fields& x) {
  auto key = read_channel(x);
  auto reset = x.flag("reset");
  auto uids = x.names("subscribers");
  if (key.type == 0)
    key.type = channel_type::group;
  x.refuse_if(x.flag("temp_subscriber"),
              "temporary subscribers are not supported");
  need_plain_id(x, key);
  need_no_command(x, key);
  need_no_person(x, key);
  need_uids(x, uids);
  auto out = order_of(key, event_type::subscriber_add,
                      command::channel_put{key, flag_bits::exists, true});
  append_members(out.commands, key, command::list::subscriber, reset, uids);
  return out;
}

channel_order parse_subscriber_remove(json_fields& x) {
  auto key = read_channel(x);
  auto uids = x.names("subscribers");
  need_id(x, key);
  need_no_person(x, key);
  need_uids(x, uids);
  return remove_order(key, command::list::subscriber, uids);
}

channel_order parse_subscriber_remove_all(json_fields& x) {
  auto out = parse_list_clear(x, command::list::subscriber);
  need_no_person(x, out.channel);
  return out;
}

channel_order parse_temp_subscribers(json_fields& x) {
  channel_key key{channel_type::temp, x.name("channel_id")};
  auto uids = x.names("uids");
  need_plain_id(x, key);
  need_uids(x, uids);
  // A command channel has the receivers of the channel before its suffix.
  key.id.resize(without_command_suffix(key.id).size());
  need_id(x, key);
  return add_order(key, command::list::subscriber, uids, true);
}

channel_order parse_list_add(json_fields& x, command::list list) {
  auto key = read_channel(x);
  auto uids = x.names("uids");
  need_id(x, key);
  if (list == command::list::allow) // as in v2
    need_plain_id(x, key);
  need_type(x, key);
  need_uids(x, uids);
  return add_order(key, list, uids);
}

channel_order parse_list_set(json_fields& x, command::list list) {
  auto key = read_channel(x);
  auto uids = x.names("uids");
  need_id(x, key);
  return add_order(key, list, uids, true);
}

channel_order parse_list_remove(json_fields& x, command::list list) {
  auto key = read_channel(x);
  auto uids = x.names("uids");
  need_id(x, key);
  need_type(x, key);
  need_uids(x, uids);
  return remove_order(key, list, uids);
}

channel_order parse_list_clear(json_fields& x, command::list list) {
  auto key = read_channel(x);
  need_id(x, key);
  need_type(x, key);
  auto out = list_order(key, list, event_type::subscriber_remove);
  out.commands.emplace_back(command::members_clear{key, list});
  return out;
}

send_request parse_send(json_fields& x) {
  send_request out;
  out.flags = read_header(x);
  out.from_uid = x.name("from_uid");
  auto named = read_channel(x);
  out.channel_id = std::move(named.id);
  out.channel_type = named.type;
  out.payload = x.bytes("payload", limits::payload_bytes_max);
  out.client_msg_no = x.name("client_msg_no");
  if (is_blank(out.client_msg_no))
    out.client_msg_no.clear();
  out.expire = static_cast<std::uint32_t>(x.number("expire", 0, uint32_max));
  out.stream = x.flag("is_stream");
  out.subscribers = x.names("subscribers");
  if (out.from_uid.empty())
    out.from_uid = well_known::system_uid;
  check_payload_of(x, out);
  check_receivers_of(x, out);
  check_channel_of(x, out);
  return out;
}

send_request parse_send_batch(json_fields& x) {
  send_request out;
  out.flags = read_header(x);
  out.from_uid = x.name("from_uid");
  out.channel_type = channel_type::person;
  out.payload = x.bytes("payload", limits::payload_bytes_max);
  out.subscribers = x.names("subscribers");
  x.refuse_if(is_blank(out.from_uid), "from_uid must not be empty");
  x.refuse_if(has_special_characters(out.from_uid),
              "from_uid must not contain @, # or &");
  check_payload_of(x, out);
  need_uids(x, out.subscribers);
  return out;
}

command_sync_request parse_command_sync(json_fields& x) {
  constexpr std::size_t limit_unless_given = 200;
  command_sync_request out;
  out.uid = x.name("uid");
  out.limit = static_cast<std::size_t>(std::min<std::int64_t>(
    x.number("limit", 0, INT64_MAX), limits::history_rows_max));
  if (out.limit == 0)
    out.limit = limit_unless_given;
  x.refuse_if(is_blank(out.uid), "uid must not be empty");
  return out;
}

std::string parse_command_ack(json_fields& x) {
  auto uid = parse_uid(x);
  x.refuse_if(x.number("last_message_seq", 0, uint32_max) == 0,
              "last_message_seq must not be 0");
  return uid;
}

} // namespace jindou::actors::http
