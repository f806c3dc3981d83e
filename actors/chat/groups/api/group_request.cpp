#include "actors/chat/groups/api/group_request.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/users/api/profile_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/groups/tables/group_labels_row.hpp"
#include "messages/options.hpp"
#include "messages/policy/tenants.hpp"

#include <algorithm>
#include <array>

namespace jindou::actors::http {

namespace {

using command::channel_flags::group_flag;
using command::channel_flags::group_flags;

bool is_field_of_group(std::string_view name) {
  constexpr auto plain = std::to_array<std::string_view>(
    {"channel_id", "channel_type", "name", "logo", "extra", "members", "admins",
     "owner", "observers", "notes", "labels", "unread", "alert_again",
     "expected_version", "dry_run", "slow_seconds"});
  return std::ranges::count(plain, name) != 0
         || std::ranges::count(group_flags, name, &group_flag::name) != 0
         || std::ranges::count(named_group_rules, name, &named_group_rule::name)
              != 0;
}

/// A misspelled field could leave a group writable, or a call unconditional.
void need_fields_of_group(json_fields& x) {
  constexpr std::size_t shown_bytes_max = 64;
  for (const auto& one : x.members())
    if (!is_field_of_group(one.name))
      x.refuse_if(true, "this call has no field "
                          + std::string{one.name.substr(0, shown_bytes_max)});
}

channel_key read_group_key(json_fields& x) {
  auto res = read_channel(x);
  x.refuse_if(is_blank(res.id), "channel_id must not be empty");
  x.refuse_if(res.type != 0 && res.type != channel_type::group,
              "channel_type must be 2 (group)");
  x.refuse_if(is_command_channel(res.id), "channel_id must not end in ____cmd");
  res.type = channel_type::group;
  return res;
}

group_request::list read_uid_set(json_fields& x, const std::string& name) {
  auto res = x.exact_names(name);
  if (!res)
    return res;
  std::ranges::sort(*res);
  res->erase(std::ranges::unique(*res).begin(), res->end());
  x.refuse_if(!res->empty() && res->front().empty(),
              "field " + name + " must not have an empty uid");
  return res;
}

void read_group_lists(json_fields& x, group_request& to) {
  to.members = read_uid_set(x, "members");
  to.admins = read_uid_set(x, "admins");
  to.observers = read_uid_set(x, "observers");
  to.staff = read_uid_set(x, "notes");
  if (x.optional_text("owner", SIZE_MAX))
    to.owner = x.name("owner");
  x.refuse_if(to.owner && !to.owner->empty() && is_blank(*to.owner),
              "field owner must be a uid, or empty");
  const auto staff_count = to.staff ? to.staff->size() : 0;
  x.refuse_if(staff_count > keyed::staff_row::staff_max,
              "field notes has more than 500 elements");
  x.refuse_if(staff_count != 0
                && to.channel.id.size() > command::staff_put::ticket_bytes_max,
              "the channel_id of a group with notes has at most 1000 bytes");
}

void read_group_settings(json_fields& x, group_request& to) {
  for (const auto& [rule, name] : named_group_rules)
    if (const auto on = read_setting(x, name))
      (*on ? to.rules.on : to.rules.off) |= static_cast<std::uint32_t>(rule);
  for (const auto& one : group_flags)
    if (const auto on = read_setting(x, one.name))
      (*on ? to.flags_on : to.flags_off) |= one.bit;
  if (!x.json("slow_seconds", SIZE_MAX).empty())
    to.slow_seconds = static_cast<std::uint32_t>(
      x.number("slow_seconds", 0, keyed::slow_mode_row::seconds_max));
  to.labels = read_label_list(x, keyed::group_labels_row::labels_max);
}

} // namespace

group_request parse_group_request(json_fields& x) {
  need_fields_of_group(x);
  group_request res{read_group_key(x), read_profile(x)};
  x.refuse_if(has_special_characters(res.channel.id),
              "channel_id must not contain @, # or &");
  read_group_lists(x, res);
  read_group_settings(x, res);
  res.unread = read_setting(x, "unread").value_or(false);
  res.alert_again = read_setting(x, "alert_again").value_or(false);
  res.is_dry_run = read_setting(x, "dry_run").value_or(false);
  if (!x.json("expected_version", SIZE_MAX).empty())
    res.expected_version = x.number("expected_version", 0, INT64_MAX);
  return res;
}

group_request parse_group_settings(json_fields& x) {
  group_request res{.channel = read_named_channel(x),
                    .has_only_settings = true};
  read_group_settings(x, res);
  return res;
}

std::optional<api_error> objection_to_flags(const option_values& options,
                                            const channel_key& channel,
                                            std::uint32_t on) {
  namespace flags = command::channel_flags;
  if ((on & flags::open) != 0 && options.client_api.closed_on)
    return not_allowed("no group can be open, because client-api.closed-on is "
                       "on");
  if ((on & flags::public_read) != 0 && has_tenants(options)
      && tenant_of(options, channel.id).empty())
    return not_allowed("the id of a public channel must begin with its tenant "
                       "and client-api.tenant-separator");
  return std::nullopt;
}

fetch_group parse_group_page(json_fields& x) {
  return {read_group_key(x), x.name("after")};
}

} // namespace jindou::actors::http
