#include "actors/pools/channel/permission.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/users/read_rule.hpp"
#include "messages/users/tenants.hpp"

namespace jindou::actors::permission {

errc of_channel(std::uint8_t type, std::uint32_t flags) {
  switch (type) {
  case channel_type::info:
  case channel_type::customer_service:
  case channel_type::visitors:
  case channel_type::agent:
    return errc::none;
  default:
    break;
  }
  if ((flags & command::channel_flags::ban) != 0)
    return errc::banned;
  if ((flags & command::channel_flags::disband) != 0)
    return errc::disbanded;
  return errc::none;
}

ruling of_user(std::uint32_t flags) {
  namespace flag = command::channel_flags;
  if ((flags & flag::ban) != 0)
    return {errc::banned};
  if ((flags & flag::send_ban) == 0)
    return {};
  return {errc::send_banned, (flags & flag::muted_by_moderator) != 0
                               ? rejection_cause::muted
                               : rejection_cause::none};
}

ruling by_channel(errc verdict, bool has_roles) {
  if (verdict == errc::banned)
    return {verdict, rejection_cause::channel_banned};
  if (verdict == errc::denied && has_roles)
    return {verdict, rejection_cause::silenced};
  return {verdict};
}

namespace {

bool is_trusted(const sender& who) {
  return who.system_device || who.system_account;
}

/// The uid in the id of a channel with two ends that is not `uid`.
std::string_view other_end(std::string_view id, std::string_view uid) {
  auto ends = split_channel_id(id);
  if (!ends)
    return {};
  return ends->first == uid ? ends->second : ends->first;
}

} // namespace

bool is_frozen_for(const sender& who, std::uint32_t flags) {
  return (flags & command::channel_flags::frozen) != 0 && !who.system_device;
}

std::string_view person_to_ask(const sender& who, std::uint8_t type,
                               std::string_view id) {
  if (is_trusted(who))
    return {};
  auto plain = without_command_suffix(id);
  if (type == channel_type::person || type == channel_type::agent)
    return other_end(plain, who.uid);
  auto guest = visitor_in(type, plain);
  return guest == who.uid ? std::string_view{} : guest;
}

bool asks_channel(const sender& who, std::uint8_t type, std::string_view id) {
  if (type == channel_type::person || type == channel_type::info
      || type == channel_type::customer_service || is_trusted(who))
    return false;
  auto plain = without_command_suffix(id);
  if (type == channel_type::agent) {
    auto ends = split_channel_id(plain);
    if (ends && (ends->first == who.uid || ends->second == who.uid))
      return false;
  }
  return type != channel_type::visitors || plain != who.uid;
}

bool is_hidden_from_outsiders(const option_values& options, const sender& who,
                              const channel_key& channel) {
  return has_tenants(options) && asks_channel(who, channel.type, channel.id)
         && person_to_ask(who, channel.type, channel.id).empty();
}

errc of_person(const person_view& lists, const person_facts& facts) {
  if (lists.denied)
    return errc::denied;
  if (facts.allow_list_off || lists.allowed)
    return errc::none;
  // Agents and staff stand on no lists of the back ends made for v2.
  auto excused = facts.type != channel_type::person
                 && (facts.subscribed || !lists.allows_some);
  return excused ? errc::none : errc::not_allowed;
}

ruling of_contact(const option_values& options, const contact& users,
                  person_view lists, const person_facts& facts) {
  lists.allowed
    = lists.allowed || share_tenant(options, users.sender, users.person);
  const auto res = of_person(lists, facts);
  if (res == errc::not_allowed
      && (!tenant_of(options, users.sender).empty()
          || !tenant_of(options, users.person).empty()))
    return {res, rejection_cause::other_tenant};
  return {res};
}

errc of_group(const group_facts& facts) {
  if (facts.denied)
    return errc::denied;
  if (!facts.subscribed)
    return errc::not_subscribed;
  if (!facts.allow_list_empty && !facts.allowed)
    return errc::not_allowed;
  return errc::none;
}

errc of_listener(std::uint8_t type, std::uint32_t flags, const listener& who) {
  if (type != channel_type::data)
    return who.receiver ? errc::none : errc::not_subscribed;
  if (auto e = of_channel(type, flags); e != errc::none)
    return e;
  if (who.denied)
    return errc::denied;
  return who.allowed || who.receiver ? errc::none : errc::not_allowed;
}

} // namespace jindou::actors::permission
