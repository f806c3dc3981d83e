#include "actors/chat/groups/api/channel_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/v3/left_out_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

namespace flag_bits = command::channel_flags;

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

std::uint32_t read_flags(json_fields& x) {
  std::uint32_t flags = flag_bits::exists;
  flags |= x.flag("large") ? flag_bits::large : 0;
  flags |= x.flag("ban") ? flag_bits::ban : 0;
  flags |= x.flag("disband") ? flag_bits::disband : 0;
  flags |= x.flag("send_ban") ? flag_bits::send_ban : 0;
  flags |= x.flag("allow_stranger") ? flag_bits::allow_stranger : 0;
  return flags;
}

std::uint32_t read_omitted_bans(json_fields& x) {
  return (x.optional_flag("ban").has_value() ? 0 : flag_bits::ban)
         | (x.optional_flag("send_ban").has_value() ? 0 : flag_bits::send_ban);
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

} // namespace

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

channel_order keeping_omitted_bans(channel_request x) {
  using namespace flag_bits;
  if (x.omitted_bans == 0)
    return std::move(x.order);
  auto& all = x.order.commands;
  const auto put = std::get<command::channel_put>(all.front());
  const auto written
    = (large | ban | disband | send_ban | allow_stranger) & ~x.omitted_bans;
  all.erase(all.begin());
  // Flags are set before others are cleared, so that nobody can write between
  // the two entries.
  if (const auto off = written & ~put.flags; off != 0)
    all.emplace(all.begin(), command::flag_put{put.channel, off, false});
  if (const auto on = written & put.flags; on != 0)
    all.emplace(all.begin(), command::flag_put{put.channel, on, true});
  return std::move(x.order);
}

channel_request parse_channel(json_fields& x) {
  need_no_left_out_field(x);
  auto key = read_channel(x);
  auto out = order_of(key, event_type::channel_create,
                      command::channel_put{key, read_flags(x), false});
  auto reset = x.flag("reset");
  auto uids = read_receivers(x, "subscribers");
  need_plain_id(x, key);
  need_no_command(x, key);
  need_type(x, key);
  if (!uids.empty())
    need_no_person(x, key);
  append_members(out.commands, key, command::list::subscriber, reset, uids);
  return {std::move(out), read_omitted_bans(x)};
}

channel_request parse_channel_flags(json_fields& x) {
  need_no_left_out_field(x);
  auto key = in_stored_order(read_channel(x));
  command::channel_put put{key, read_flags(x), false};
  need_no_command(x, key);
  return {order_of(key, event_type::channel_update, std::move(put)),
          read_omitted_bans(x)};
}

channel_order parse_channel_delete(json_fields& x) {
  auto key = read_channel(x);
  need_id(x, key);
  x.refuse_if(key.type == channel_type::person,
              "person channels cannot be deleted");
  return order_of(key, event_type::channel_delete,
                  command::channel_disband{key});
}

channel_key parse_subscriber_list(json_fields& x) {
  auto key = read_channel(x);
  need_id(x, key);
  need_type(x, key);
  return key;
}

channel_order parse_subscriber_add(json_fields& x) {
  need_no_left_out_field(x);
  auto key = read_channel(x);
  auto reset = x.flag("reset");
  auto uids = read_receivers(x, "subscribers");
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
  if (!read_setting(x, "unread").value_or(false)) {
    append_members(out.commands, key, command::list::subscriber, reset, uids);
    return out;
  }
  x.refuse_if(key.type != channel_type::group || reset,
              "unread needs channel_type 2, and cannot be combined with reset");
  x.refuse_if(uids.size() > keyed::observer_row::observers_max,
              "with unread, field subscribers takes at most 500 elements");
  out.commands.emplace_back(command::members_assign{key, std::move(uids)});
  return out;
}

channel_order parse_subscriber_remove(json_fields& x) {
  need_no_left_out_field(x);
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
  auto uids = read_receivers(x, "uids");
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

} // namespace jindou::actors::http
