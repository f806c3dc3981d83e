#include "actors/chat/files/api/logo_links.hpp"
#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/users/api/profile_requests.hpp"
#include "actors/chat/users/api/profile_rules.hpp"
#include "actors/http/api/guards/content_rules.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/sorted_json.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/back_end_extra_row.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <span>
#include <utility>

// Changes profiles, and lists the members of a channel.

namespace jindou::actors::http {

namespace {

using keyed::profile_row;

std::string member_json(const list_member& x, const profile_row& profile,
                        const member_facts& facts, const logo_links& links) {
  json_object res;
  res.text("uid", x.uid).text("name", profile.name).text("logo", profile.logo);
  links.add_to(res, {channel_type::person, x.uid});
  if (facts.denied_by_back_end && facts.has_roles())
    res.number("silenced_by_back_end", 1);
  return res.number("role", static_cast<unsigned>(facts.role))
    .number("silenced", facts.denied ? 1 : 0)
    .number("joined_at_ms", x.since)
    .end();
}

/// `facts` are those of the members, and then those of the caller. An
/// administrator must recognize a user to end the silence.
void hide_silenced(const http_call& call, std::span<const member_facts> facts,
                   std::span<profile_row> profiles) {
  if (call.caller.is_manager() || may_manage(facts.back()) == errc::none
      || !policy::prevents({policy::sanction::silence},
                           policy::occasion::showing_profile))
    return;
  for (std::size_t i = 0; i < profiles.size(); ++i)
    if (facts[i].denied && profiles[i].channel.id != call.caller.user().uid)
      profiles[i] = {profiles[i].channel};
}

bool has_strict_profiles(const http_call& call) {
  return !call.caller.is_manager() && call.options.config->moderation.on;
}

/// The replicas reject each `extra` of a user if the back end has set one. An
/// app can send back the whole profile, so an equal value leaves the command.
waiting<result<void, api_error>> keep_back_end_extra(http_call& call,
                                                     command::profile_put& x) {
  if (x.by.empty() || !x.change.extra)
    co_return result<void, api_error>{};
  CO_TRY(mark, co_await call.find<keyed::back_end_extra_row>(x.channel));
  if (!mark)
    co_return result<void, api_error>{};
  std::vector<channel_key> one{x.channel};
  CO_TRY(old, co_await read_profiles(call, std::move(one)));
  if (!is_same_json(*x.change.extra, old.front().extra))
    co_return not_allowed("the back end has set extra, so only the back end "
                          "may change it");
  x.change.extra.reset();
  co_return result<void, api_error>{};
}

} // namespace

bool hides_members(const http_call& call, const member_facts& of) {
  return call.only_watches
         || (call.caller.is_user() && !of.user_group
             && !call.options.config->client_api.member_lists_on);
}

waiting<result<void, api_error>>
need_allowed_change(http_call& call, channel_key of,
                    const command::profile_change& x) {
  if (!has_strict_profiles(call))
    co_return result<void, api_error>{};
  const auto ban = co_await rule_on_bans(call, call.caller.user().uid);
  const auto muted = ban == errc::banned || ban == errc::send_banned;
  if (ban != errc::none && !muted)
    co_return social_failure(call, ban.error);
  std::vector<channel_key> one{of};
  CO_TRY(old, co_await read_profiles(call, std::move(one)));
  old.front().channel = std::move(of); // A missing profile has none.
  auto why = objection_to_change(old.front(), x, muted);
  if (!why)
    co_return result<void, api_error>{};
  call.options.counters->add(counter::profiles_rejected);
  if (muted)
    why->cause = cause_of_ruling(ban);
  co_return *std::move(why);
}

prepared<command::profile_put> admit_profile(http_call& call,
                                             command::profile_put x) {
  x.by = acting_user(call);
  if (call.caller.is_manager() || x.channel.type != channel_type::person)
    co_return x;
  if (x.channel.id != x.by)
    co_return not_allowed("a user can change only their own profile");
  if (x.change.name && !call.options.config->client_api.rename_on)
    co_return not_allowed("a user cannot set the name, because "
                          "client-api.rename-on is off");
  call.action = policy::action::own_data;
  co_return x;
}

json_response put_profile(http_call& call, command::profile_put x) {
  if (auto why = objection_to_profile(call, x.change.name.value_or(""),
                                      x.change.extra.value_or("")))
    co_return *std::move(why);
  CO_TRY(co_await need_allowed_change(call, x.channel, x.change));
  CO_TRY(co_await keep_back_end_extra(call, x));
  const auto logo = x.change.logo.value_or("");
  const auto held = co_await hold_logo(call, x.channel, logo);
  if (!held && held.error() != errc::not_found)
    co_return held.error();
  // Otherwise the logo can be any text, which gets no address.
  if (!held && has_strict_profiles(call))
    co_return api_error{404, "file_not_found",
                        "logo is not the key of a file that was uploaded to "
                        "this channel"};
  CO_TRY(co_await propose_with_line(call, std::move(x)));
  co_return ok_json();
}

json_response list_members(http_call& call, members_request request) {
  call.catch_up_ahead();
  CO_TRY(members, co_await read_subscribers(call, request.channel,
                                            request.after, request.limit + 1));
  const auto more = members.size() > request.limit;
  if (more)
    members.pop_back();
  std::vector<channel_key> users;
  std::vector<fetch_member_facts> queries;
  for (const auto& x : members) {
    users.push_back({channel_type::person, x.uid});
    queries.push_back({request.channel, x.uid, {}});
  }
  queries.push_back({request.channel, acting_user(call), {}});
  CO_TRY(facts, co_await call.read_each(std::move(queries)));
  if (hides_members(call, facts.back()))
    co_return R"({"members":[],"more":0,"hidden":1})";
  CO_TRY(profiles, co_await read_profiles(call, std::move(users)));
  hide_silenced(call, facts, profiles);
  CO_TRY(links, co_await read_logo_links(call, profiles));
  auto profile = profiles.begin();
  auto place = facts.begin();
  auto json_of = [&](const list_member& x) {
    return member_json(x, *profile++, *place++, links);
  };
  co_return json_object{}
    .array("members", members, json_of)
    .number("more", more ? 1 : 0)
    .end();
}

constexpr user_field profile_fields[]{{"channel_id"}, {"channel_type"},
                                      {"name"},       {"logo"},
                                      {"extra"},      {"hide_presence"}};

std::span<const route> profile_routes() {
  static constexpr route rows[]{
    route::write("/channel/profile",
                 prepared_steps<parse_profile, admit_profile, put_profile>)
      .coded()
      .for_users(policy::action::change_profile, profile_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
