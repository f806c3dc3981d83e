#include "actors/chat/files/api/logo_links.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/invites/api/invite_rules.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/invites/fetch_invites.hpp"
#include "messages/policy/tenants.hpp"
#include "messages/system/crypto.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

// The calls that make and use invitation links.

namespace jindou::actors::http {

namespace {

/// Returns the count of the user's `lifted_bans_row`, and 0 for the back end.
waiting<result<std::uint64_t>> read_lifted_bans(http_call& call,
                                                std::string uid) {
  using keyed::lifted_bans_row;
  if (uid.empty())
    co_return std::uint64_t{0};
  const channel_key user{channel_type::person, std::move(uid)};
  CO_TRY(row, co_await call.find<lifted_bans_row>(user));
  co_return row ? row->count : 0;
}

/// True if the maker of a link is banned, or has been since.
/// The ban comes first, so that one which ends between the reads has a count.
waiting<result<bool>> is_ended_by_ban(http_call& call, keyed::invite_row link) {
  using keyed::invite_bans_row;
  if (link.maker.empty())
    co_return false;
  const auto ban = co_await rule_on_bans(call, link.maker);
  if (ban == errc::banned)
    co_return true;
  if (ban != errc::none && ban != errc::send_banned)
    co_return ban.error;
  CO_TRY(lifted, co_await read_lifted_bans(call, link.maker));
  if (lifted == 0)
    co_return result<bool>{false};
  CO_TRY(row, co_await call.find<invite_bans_row>(link.channel, link.secret));
  co_return !row || row->lifted_bans != lifted;
}

/// Takes such links out of `from`, and returns them.
waiting<result<std::vector<keyed::invite_row>>>
take_banned_links(http_call& call, invite_view& from) {
  std::vector<keyed::invite_row> res;
  auto all = std::exchange(from.links, {});
  for (auto& x : all) {
    CO_TRY(has_ended, co_await is_ended_by_ban(call, x));
    (has_ended ? res : from.links).push_back(std::move(x));
  }
  co_return res;
}

using keyed::invite_row;
using keyed::join_request_row;

constexpr std::uint64_t ms_per_s = 1'000;

std::uint64_t invite_time(const http_call& call) {
  return static_cast<std::uint64_t>(call.options.port->cluster_ms());
}

// -- for administrators -------------------------------------------------------

api_error inviter_failure(http_call& call, errc e, std::string_view limit) {
  if (e == errc::unsupported)
    return not_allowed("only a group that exists has links");
  if (e == errc::not_found)
    return {404, "request_not_found", "no request of this user waits"};
  return social_failure(call, e, limit);
}

std::string invite_json(const invite_row& x) {
  return json_object{}
    .text("token", token_of(x.channel, x.secret))
    .number("expires_at", x.expires_at / ms_per_s)
    .number("needs_approval", x.needs_approval ? 1 : 0)
    .text("made_by", x.maker)
    .end();
}

/// Returns "" unless the tenant of a link can depend on the owner.
waiting<result<std::string>> read_tenant_owner(http_call& call,
                                               channel_key group) {
  if (!has_tenants(*call.options.config))
    co_return std::string{};
  CO_TRY(roles, co_await read_roles(call, std::move(group)));
  const auto owner = std::ranges::find(roles, keyed::member_role::owner,
                                       &keyed::role_row::role);
  co_return owner == roles.end() ? std::string{} : owner->uid;
}

/// The links that a ban has `ended` go first, because the replicas count them
/// toward the limit.
waiting<result<void>> store_invite(http_call& call, const invite_row& x,
                                   const std::vector<invite_row>& ended) {
  CO_TRY(lifted, co_await read_lifted_bans(call, x.maker));
  std::vector<command::any> all;
  all.reserve(ended.size() + 1);
  for (const auto& one : ended)
    all.emplace_back(keyed::drop_rows<invite_row>(x.channel, one.secret));
  all.emplace_back(command::invite_put{x.channel, x.maker, x.secret, x.tenant,
                                       x.expires_at, x.needs_approval});
  if (lifted != 0)
    all.emplace_back(
      keyed::put_row(keyed::invite_bans_row{x.channel, x.secret, lifted}));
  co_return first_error(
    co_await call.propose(data_owner::channel(x.channel), all));
}

json_response add_invite(http_call& call, new_invite x) {
  CO_TRY(owner, co_await read_tenant_owner(call, x.channel));
  const auto by = acting_user(call);
  CO_TRY(tenant, tenant_of_invite(*call.options.config, x.channel, by, owner));
  const invite_row link{
    x.channel, random_hex(invite_row::secret_bytes / 2),      by,
    tenant,    invite_time(call) + (x.lifetime_s * ms_per_s), x.needs_approval};
  fetch_invites query{x.channel, {}, invite_time(call)};
  CO_TRY(old, co_await call.read(std::move(query)));
  CO_TRY(ended, co_await take_banned_links(call, old));
  if (const auto* same = repeated_invite(old, link))
    co_return invite_json(*same);
  if (const auto done = co_await store_invite(call, link, ended); !done)
    co_return inviter_failure(call, done.error(),
                              "a group has at most 20 links. Revoke one first");
  co_return invite_json(link);
}

json_response remove_invite(http_call& call, command::invite_drop x) {
  x.by = acting_user(call);
  const auto owner = data_owner::channel(x.channel);
  co_return co_await propose_change(call, owner, std::move(x));
}

/// A user who asks to join shows the own name, also in a closed service.
json_response list_invites(http_call& call, channel_key group) {
  fetch_invites query{std::move(group), {}, invite_time(call)};
  CO_TRY(found, co_await call.read(std::move(query)));
  CO_TRY(co_await take_banned_links(call, found));
  std::ranges::stable_sort(found.links, {}, &invite_row::expires_at);
  auto& requests = found.requests;
  const auto count = requests.size();
  std::ranges::stable_sort(requests, {}, &join_request_row::time);
  requests.resize(std::min(count, social_rows_max));
  std::vector<channel_key> users;
  users.reserve(requests.size());
  for (const auto& x : requests)
    users.push_back({channel_type::person, x.uid});
  CO_TRY(profiles, co_await read_profiles(call, std::move(users)));
  auto profile = profiles.begin();
  const auto request_json = [&profile](const join_request_row& x) {
    return json_object{}
      .text("uid", x.uid)
      .text("name", (profile++)->name)
      .number("created_at", x.time / ms_per_s)
      .end();
  };
  co_return json_object{}
    .array("invites", found.links, invite_json)
    .array("requests", requests, request_json)
    .number("request_count", count)
    .end();
}

json_response answer_request(http_call& call, command::join_request_end x) {
  x.by = acting_user(call);
  const auto event
    = x.approved ? event_type::subscriber_add : event_type::channel_update;
  if (const auto done = co_await change_group(call, x.channel, event, x); !done)
    co_return inviter_failure(call, done.error(), "the group is full");
  co_return ok_json();
}

// -- for the user who has a link ----------------------------------------------

/// It is the same for all causes, so it reveals no group of another tenant.
api_error invite_not_found() {
  return {404, "invite_not_found",
          "the link is wrong, has expired or was revoked"};
}

api_error entry_failure(http_call& call, errc e, std::string_view limit = {}) {
  if (e == errc::not_found || e == errc::group_erasing)
    return invite_not_found();
  if (e == errc::denied)
    return {403, "barred", "the user cannot join this group"};
  return social_failure(call, e, limit);
}

struct opened_invite {
  invite_row link;
  member_facts facts;
  bool has_asked = false;
};

waiting<result<opened_invite>> open_invite(http_call& call,
                                           const invite_use& x) {
  if (x.token.secret.empty())
    co_return errc::not_found;
  fetch_invites query{x.token.group, x.uid, invite_time(call)};
  CO_TRY(found, co_await call.read(std::move(query)));
  const auto* link = usable_invite(*call.options.config, found, x);
  CO_TRY(ended, link == nullptr ? result<bool>{true}
                                : co_await is_ended_by_ban(call, *link));
  // A member can open the old link again, such as from an e-mail.
  if (ended && found.facts.subscribed)
    co_return opened_invite{{x.token.group, {}}, found.facts};
  if (link == nullptr || ended)
    co_return errc::not_found;
  if (may_enter(found.facts, found.is_barred) == errc::denied)
    co_return errc::denied;
  co_return opened_invite{*link, found.facts,
                          !x.uid.empty() && !found.requests.empty()};
}

json_object& add_entry_state(json_object& to, const opened_invite& x) {
  const auto* state = x.has_asked ? "requested" : "invited";
  return to.text("channel_id", x.link.channel.id)
    .number("channel_type", x.link.channel.type)
    .text("state", x.facts.subscribed ? "member" : state);
}

json_response preview_invite(http_call& call, invite_use x) {
  const auto found = co_await open_invite(call, x);
  if (!found)
    co_return entry_failure(call, found.error());
  std::vector<channel_key> one{x.token.group};
  CO_TRY(profiles, co_await read_profiles(call, std::move(one)));
  CO_TRY(links, co_await read_logo_links(call, profiles));
  json_object res;
  add_entry_state(res, *found)
    .text("name", profiles.front().name)
    .text("logo", profiles.front().logo);
  links.add_to(res, x.token.group);
  co_return res.number("member_count", found->facts.member_count)
    .number("needs_approval", found->link.needs_approval ? 1 : 0)
    .number("expires_at", found->link.expires_at / ms_per_s)
    .end();
}

/// Adds the user, or stores the request.
waiting<result<void>> enter_group(http_call& call, const invite_use& x,
                                  opened_invite& to) {
  const auto& [group, secret] = x.token;
  if (to.facts.subscribed || (to.has_asked && to.link.needs_approval))
    co_return result<void>{};
  if (!to.link.needs_approval) {
    to.facts.subscribed = true;
    command::any join = command::invite_join{group, x.uid, secret};
    co_return co_await change_group(call, group, event_type::subscriber_add,
                                    std::move(join));
  }
  to.has_asked = true;
  command::join_request_put put{group, x.uid, secret};
  CO_TRY(co_await call.apply(data_owner::channel(group), std::move(put)));
  co_return result<void>{};
}

json_response join_by_invite(http_call& call, invite_use x) {
  auto found = co_await open_invite(call, x);
  if (!found)
    co_return entry_failure(call, found.error());
  if (const auto done = co_await enter_group(call, x, *found); !done)
    co_return entry_failure(call, done.error(),
                            "the group is full, or 1000 requests wait");
  json_object res;
  co_return add_entry_state(res, *found).end();
}

constexpr user_field new_invite_fields[]{
  {"channel_id"}, {"channel_type"}, {"expires_in"}, {"needs_approval"}};
constexpr user_field old_invite_fields[]{
  {"channel_id"}, {"channel_type"}, {"token"}};
constexpr user_field request_answer_fields[]{
  {"channel_id"}, {"channel_type"}, {"member_uid"}, {"approved"}};
constexpr user_field invite_use_fields[]{{"token"}};

} // namespace

std::span<const route> invite_routes() {
  constexpr auto invite = policy::action::add_members;
  static constexpr route rows[]{
    route::write("/channel/invite_add", steps<parse_new_invite, add_invite>)
      .coded()
      .for_users(invite, new_invite_fields)
      .failures(social_failure),
    route::write("/channel/invite_remove",
                 steps<parse_invite_drop, remove_invite>)
      .coded()
      .for_users(invite, old_invite_fields),
    route::read("/channel/invites", steps<read_named_channel, list_invites>)
      .coded()
      .for_users(invite, channel_fields)
      .failures(social_failure),
    route::write("/channel/request_answer",
                 steps<parse_request_answer, answer_request>)
      .coded()
      .for_users(invite, request_answer_fields),
    route::read("/invite/preview", steps<parse_invite_preview, preview_invite>)
      .coded()
      .for_users(policy::action::own_data, invite_use_fields)
      .failures(social_failure),
    route::write("/invite/join", steps<parse_invite_join, join_by_invite>)
      .coded()
      .for_users(policy::action::own_data, invite_use_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
