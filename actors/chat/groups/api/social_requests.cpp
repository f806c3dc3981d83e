#include "actors/chat/groups/api/social_requests.hpp"

#include "actors/chat/users/api/profile_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the stored id of the field `via`, or an empty one.
channel_key read_via(json_fields& x, const std::string& uid) {
  auto fields = x.object("via");
  auto named = read_channel(fields);
  if (is_blank(named.id) || named.type == 0 || cannot_have_profile(named))
    return {};
  return stored_channel(std::move(named), uid, channel_use::read);
}

/// Reads `subscribers`, and returns each uid once.
std::vector<std::string> read_group_members(json_fields& x,
                                            const std::string& also = {}) {
  auto res = read_receivers(x, "subscribers");
  if (!also.empty())
    res.push_back(also);
  std::ranges::sort(res);
  res.erase(std::ranges::unique(res).begin(), res.end());
  need_uids(x, res);
  x.refuse_if(res.size() > command::group_members_max,
              "a group has at most 500 members, including its owner");
  return res;
}

} // namespace

channel_key read_named_channel(json_fields& x) {
  auto res = read_channel(x);
  x.refuse_if(is_blank(res.id), "channel_id must not be empty");
  x.refuse_if(res.type == 0, "channel_type must not be 0");
  return res;
}

void need_valid_uid(json_fields& x, std::string_view uid) {
  x.refuse_if(has_special_characters(uid) || !is_speakable(uid),
              "a uid must not contain @, #, & or control characters, nor end "
              "in ____cmd");
}

channels_request parse_channels(json_fields& x) {
  channels_request res{x.user("login_uid"), {}};
  auto all = x.objects("channels");
  x.refuse_if(all.size() > social_rows_max,
              "field channels has more than 100 elements");
  for (std::size_t i = 0; i < all.size() && x.good(); ++i) {
    auto named = read_named_channel(all[i]);
    auto via = read_via(all[i], res.uid);
    if (x.skip_fault() || cannot_have_profile(named))
      continue;
    auto stored = stored_channel(named, res.uid, channel_use::read);
    if (res.uid.empty() || !has_two_ends(stored) || may_read(stored, res.uid))
      res.channels.push_back(
        {std::move(named), std::move(stored), std::move(via)});
  }
  return res;
}

members_request parse_members(json_fields& x) {
  members_request res{read_named_channel(x), x.name("after")};
  const auto limit = x.number("limit", 0, social_rows_max);
  res.limit = limit == 0 ? social_rows_max : static_cast<std::size_t>(limit);
  x.refuse_if(has_two_ends(res.channel),
              "a chat of two users has no member list");
  return res;
}

command::group_create parse_group_create(json_fields& x) {
  constexpr std::size_t id_bytes_max = 128;
  command::group_create res;
  res.owner = needed_user(x, "login_uid");
  const auto request_id = needed_name(x, "request_id");
  x.refuse_if(request_id.size() > id_bytes_max, "field request_id is too long");
  res.uids = read_group_members(x, res.owner);
  for (const auto& uid : res.uids)
    need_valid_uid(x, uid);
  res.profile = read_profile(x);
  if (x.good())
    res.channel = new_user_group(res.owner, request_id);
  return res;
}

command::group_add parse_group_add(json_fields& x) {
  command::group_add res{read_named_channel(x), {}, read_group_members(x)};
  for (const auto& uid : res.uids)
    need_valid_uid(x, uid);
  return res;
}

command::group_remove parse_group_remove(json_fields& x) {
  return {read_named_channel(x), {}, read_group_members(x)};
}

command::role_put parse_role(json_fields& x) {
  command::role_put res{
    read_named_channel(x), {}, needed_name(x, "member_uid")};
  x.refuse_if(!x.optional_flag("role"), "field role is needed");
  res.role = static_cast<keyed::member_role>(x.number("role", 0, 2));
  return res;
}

command::group_silence parse_group_silence(json_fields& x) {
  command::group_silence res{
    read_named_channel(x), {}, needed_name(x, "member_uid")};
  const auto silenced = read_setting(x, "silenced");
  x.refuse_if(!silenced, "field silenced is needed");
  res.silenced = silenced.value_or(false);
  return res;
}

command::group_join parse_group_join(json_fields& x) {
  command::group_join res{read_named_channel(x), needed_user(x, "login_uid")};
  need_valid_uid(x, res.uid);
  return res;
}

command::group_disband parse_group_disband(json_fields& x) {
  return {read_named_channel(x), {}};
}

api_error social_error_of(errc e, std::string_view limit) {
  switch (e) {
  case errc::not_subscribed:
    return not_accessible();
  case errc::unsupported:
    return not_allowed("the channel is not a group from /channel/create, and "
                       "the back end has given it no role or setting");
  case errc::not_allowed:
    return not_allowed("the user's role does not allow this change");
  case errc::vetoed:
    return not_allowed("in this group, only the back end may make this change");
  case errc::denied:
    return not_allowed("the user is silenced in the group, or was removed");
  case errc::send_banned:
    return not_allowed("a user who may not send cannot manage a group");
  case errc::banned:
    return not_allowed("the group is banned");
  case errc::disbanded:
    return not_allowed("the group is disbanded");
  case errc::frozen:
    return channel_frozen();
  case errc::not_found:
    return {404, "member_not_found", "the user is not a member of the group"};
  case errc::invalid_argument:
    return invalid_request("the owner keeps the role until another member "
                           "becomes the owner");
  case errc::disk_full:
  case errc::final_messages:
  case errc::reserved_for_notes:
    return error_of(e);
  default:
    if (e == errc::too_large && limit.empty())
      return invalid_request("an id or a text is too long");
    if (e == errc::too_large)
      return {409, "limit_reached", std::string{limit}};
    return unavailable_for(e);
  }
}

api_error notes_id_taken() {
  return {409, "notes_id_taken",
          "an ordinary group has the id that the notes need. Erase that group "
          "first"};
}

void move_to_first_part(std::vector<command::any>& commands,
                        const std::vector<std::string>& first) {
  std::vector<std::string*> all;
  for (auto& x : commands)
    if (auto* add = std::get_if<command::members_add>(&x))
      for (auto& uid : add->uids)
        all.push_back(&uid);
  auto left = first;
  auto front = all.begin();
  for (auto* uid : all)
    if (std::erase(left, *uid) != 0)
      uid->swap(**front++);
}

} // namespace jindou::actors::http
