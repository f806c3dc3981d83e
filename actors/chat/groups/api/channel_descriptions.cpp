#include "actors/chat/files/api/logo_links.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/users/api/hidden_profiles.hpp"
#include "actors/http/api/guards/login_uid_rule.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/policy/audience.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/policy/rights.hpp"

#include <algorithm>
#include <utility>

// The action of /channel/get.

namespace jindou::actors::http {

namespace {

/// One element of the response.
struct channel_description {
  wanted_channel of;
  keyed::profile_row profile = {};
  keyed::settings_row settings = {};
  std::vector<keyed::role_row> roles = {};
  member_facts facts = {};
  std::string labels = {};
  /// It is empty unless the caller may know of the notes.
  std::string notes_group = {};
  /// JSON. It is empty unless the request names a user.
  std::string rights = {};
  bool gets_no_alerts = false;
  bool may_list_observers = false;
  /// It is only read for a user whose profile does not show that.
  bool user_exists = false;
  /// The user may watch the group, and is neither a member nor an observer.
  bool only_watches = false;
  /// It is only read for a user who may answer them.
  std::size_t join_requests = 0;
};

using channel_descriptions = std::vector<channel_description>;

waiting<result<void>> add_roles_to(http_call& call, channel_descriptions& all) {
  std::vector<fetch_rows> queries;
  for (const auto& x : all)
    if (x.of.stored.type == channel_type::group)
      queries.push_back(
        keyed::query_rows(keyed::rows_with<keyed::role_row>(x.of.stored)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  auto next = found.begin();
  for (auto& x : all)
    if (x.of.stored.type == channel_type::group)
      x.roles = keyed::rows_as<keyed::role_row>(std::move(*next++));
  co_return result<void>{};
}

waiting<errc> add_rights_to(http_call& call, const std::string& uid,
                            channel_descriptions& all) {
  const auto& options = *call.options.config;
  std::vector<access_case> cases;
  for (const auto& x : all) {
    cases.push_back({uid, x.of.stored, {.is_preview = true}});
    cases.back().add(x.facts);
  }
  std::vector<policy::action> actions(policy::named_rights.size());
  std::ranges::transform(policy::named_rights, actions.begin(),
                         &policy::named_right::what);
  const auto e = co_await read_needed_facts(call, cases, actions, options);
  for (std::size_t i = 0; i < all.size() && e == errc::none; ++i) {
    const auto& x = cases[i];
    json_object rights;
    for (const auto& [name, what] : policy::named_rights)
      rights.text(name, verdict_of(what, x.chat, uid, x.facts, options));
    all[i].rights = rights.end();
    all[i].gets_no_alerts
      = x.decide(policy::action::get_alerts, options).why.cause
        == rejection_cause::observer;
    all[i].may_list_observers
      = x.decide(policy::action::list_observers, options).why == errc::none;
  }
  co_return e;
}

/// The manager sees all notes, unless it asks for a user.
waiting<errc> add_notes_to(http_call& call, const std::string& uid,
                           channel_descriptions& all) {
  std::vector<channel_description*> tickets;
  std::vector<fetch_member_facts> queries;
  for (auto& x : all)
    if ((x.facts.flags & command::channel_flags::has_notes) != 0) {
      tickets.push_back(&x);
      queries.push_back({notes_channel_of(x.of.stored), uid, {}});
    }
  if (queries.empty())
    co_return errc::none;
  // A user must not find the notes by the cost of the call.
  const auto work = call.work;
  const auto found = co_await call.read_each(queries);
  call.work = work;
  CO_TRY(found);
  for (std::size_t i = 0; i < tickets.size(); ++i)
    if ((*found)[i].subscribed || (uid.empty() && call.caller.is_manager()))
      tickets[i]->notes_group = std::move(queries[i].channel.id);
  co_return errc::none;
}

/// Lets a user tell a mistyped uid from a user without a profile. In a closed
/// service, a stranger must look like an unknown user.
waiting<errc> add_existence_to(http_call& call, channel_descriptions& all) {
  if (!call.caller.is_user() || call.options.config->client_api.closed_on)
    co_return errc::none;
  std::vector<channel_description*> users;
  std::vector<fetch_user> queries;
  for (auto& x : all)
    if (x.of.named.type == channel_type::person && x.profile.name.empty()
        && x.profile.logo.empty()) {
      users.push_back(&x);
      queries.push_back(
        {.uid = x.of.named.id, .answer = {}, .with_revocation = true});
    }
  if (queries.empty())
    co_return errc::none;
  const auto found = co_await call.read_all(std::move(queries));
  for (std::size_t i = 0; i < users.size(); ++i) {
    CO_TRY(found[i]);
    users[i]->user_exists = !found[i]->never_seen;
  }
  co_return errc::none;
}

waiting<errc> add_requests_to(http_call& call, channel_descriptions& all) {
  const auto now = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  std::vector<channel_description*> groups;
  std::vector<fetch_invites> queries;
  for (auto& x : all)
    if (may_change_members(x.facts) == errc::none) {
      groups.push_back(&x);
      queries.push_back({x.of.stored, {}, now});
    }
  if (queries.empty())
    co_return errc::none;
  const auto found = co_await call.read_all(std::move(queries));
  for (std::size_t i = 0; i < groups.size(); ++i) {
    CO_TRY(found[i]);
    groups[i]->join_requests = found[i]->requests.size();
  }
  co_return errc::none;
}

bool is_labelled(const member_facts& x) {
  return (x.flags & command::channel_flags::labelled) != 0;
}

waiting<result<channel_descriptions>>
read_descriptions(http_call& call, const channels_request& request) {
  channel_descriptions res;
  std::vector<channel_key> stored;
  std::vector<wanted_profile> named;
  std::vector<fetch_member_facts> queries;
  for (const auto& x : request.channels) {
    res.push_back({x});
    stored.push_back(x.stored);
    named.push_back({x.named, x.via});
    queries.push_back({x.stored, request.uid, {}});
  }
  CO_TRY(profiles, co_await read_visible_profiles(call, std::move(named)));
  CO_TRY(settings, co_await read_settings(call, request.uid, stored));
  CO_TRY(co_await add_roles_to(call, res));
  auto facts = co_await call.read_each(queries);
  if (facts && std::ranges::any_of(*facts, is_labelled)) {
    CO_TRY(labels, co_await read_labels(call, std::move(stored)));
    for (std::size_t i = 0; i < res.size(); ++i)
      res[i].labels = std::move(labels[i]);
    facts = co_await call.read_each(std::move(queries));
  }
  CO_TRY(facts);
  for (std::size_t i = 0; i < res.size(); ++i) {
    res[i].profile = std::move(profiles[i]);
    res[i].settings = settings[res[i].of.stored];
    res[i].facts = (*facts)[i];
  }
  co_return res;
}

unsigned flag_bit_in(const member_facts& x, std::uint32_t flag) {
  return (x.flags & flag) != 0 ? 1 : 0;
}

/// Administrators know each other also if the members are hidden, because a
/// role decides whom they can silence.
void add_rules_and_roles(const http_call& call, const channel_description& x,
                         json_object& to) {
  using keyed::member_role;
  const auto lines_on = call.options.config->client_api.group_lines_on;
  to.number("exists", flag_bit_in(x.facts, command::channel_flags::exists));
  if (x.facts.generation != 0)
    to.number("generation", x.facts.generation);
  for (const auto& one : named_group_rules)
    to.number(one.name, one.holds_in(x.facts, lines_on) ? 1 : 0);
  if (!x.notes_group.empty())
    to.text("notes_group", x.notes_group);
  if (const auto id = ticket_of_notes(x.of.stored, x.facts.flags); !id.empty())
    to.text("notes_of", id);
  if (is_crowd(x.of.stored, x.facts.flags, x.facts.member_count))
    to.number("crowd", 1);
  if (x.only_watches)
    to.number("watcher", 1);
  if (x.only_watches
      || (hides_members(call, x.facts) && x.facts.role == member_role::member))
    return;
  std::string_view owner;
  std::vector<std::string_view> administrators;
  for (const auto& one : x.roles)
    if (one.role == member_role::owner)
      owner = one.uid;
    else
      administrators.push_back(one.uid);
  to.text("owner_uid", owner).array("admin_uids", administrators, json_text);
}

void add_settings(const http_call& call, const channel_description& x,
                  json_object& to) {
  namespace flags = command::channel_flags;
  const auto hidden
    = call.options.config->client_api.closed_on ? flags::open : 0;
  for (const auto& one : flags::group_flags)
    if (const auto on = flag_bit_in(x.facts, one.bit & ~hidden);
        one.in_profile == flags::shown::always
        || (one.in_profile == flags::shown::if_set && on != 0))
      to.number(one.name, on);
  if (x.facts.slow_seconds != 0)
    to.number("slow_seconds", x.facts.slow_seconds);
  if (x.join_requests != 0)
    to.number("join_requests", x.join_requests);
}

/// A plain member must not learn that the group has observers.
void add_observation(const http_call& call, const channel_description& x,
                     json_object& to) {
  if (x.facts.observer)
    to.number("observer", 1);
  if (!x.facts.alerts_observers())
    return;
  if (x.facts.observer)
    to.number("alerted", 1);
  // The back end can pass on a response that it has read for a user.
  if (x.rights.empty() ? call.caller.is_manager() : x.may_list_observers)
    to.number("alert_observers", 1);
}

std::string description_json(const http_call& call, const logo_links& links,
                             const channel_description& x) {
  namespace flags = command::channel_flags;
  const auto bit = [](bool set) { return set ? 1U : 0U; };
  const auto chat = has_two_ends(x.of.stored);
  json_object res;
  res.text("channel_id", x.of.named.id)
    .number("channel_type", x.of.named.type)
    .text("name", x.profile.name)
    .text("logo", x.profile.logo);
  links.add_to(res, x.of.named);
  res.json("extra", x.profile.extra.empty() ? "{}" : x.profile.extra)
    .number("hide_presence", bit(x.profile.hide_presence))
    .number("member_count", chat ? 0 : x.facts.member_count)
    .number("user_group", bit(x.facts.user_group))
    .number("disband", flag_bit_in(x.facts, flags::disband))
    .number("role", static_cast<unsigned>(x.facts.role))
    .number("silenced", bit(!chat && x.facts.denied))
    .number("mute", bit(x.settings.mute || x.gets_no_alerts))
    .number("stick", bit(x.settings.stick))
    .text("draft", x.settings.draft);
  add_settings(call, x, res);
  if (x.of.stored.type == channel_type::group)
    add_rules_and_roles(call, x, res);
  if (x.user_exists)
    res.number("exists", 1);
  if (!x.only_watches)
    add_labels(res, x.labels);
  add_observation(call, x, res);
  if (!x.rights.empty())
    res.json("rights", x.rights);
  return res.end();
}

/// The check follows the reads, so it leaves nothing from after a removal.
waiting<errc> drop_unreadable(http_call& call, const std::string& uid,
                              channel_descriptions& all) {
  std::erase_if(all, [&call](const channel_description& x) {
    return !is_named_by_token(call, x.of.stored);
  });
  std::vector<channel_key> foreign;
  for (auto& x : all) {
    access_case one{uid, x.of.stored};
    one.add(x.facts);
    const auto may = [&](policy::action what) {
      return one.decide(what, *call.options.config).why == errc::none;
    };
    if (uid.empty() || !may(policy::action::watch))
      foreign.push_back(x.of.stored);
    else
      x.only_watches = !may(policy::action::read);
  }
  result<std::vector<bool>> allowed = std::vector(foreign.size(), false);
  if (call.caller.is_manager())
    allowed = co_await allowed_for_reader(call, uid, foreign);
  CO_TRY(allowed);
  for (std::size_t i = 0; i < foreign.size(); ++i)
    if (!(*allowed)[i])
      std::erase_if(all,
                    [&](const auto& x) { return x.of.stored == foreign[i]; });
  co_return errc::none;
}

} // namespace

json_response describe_channels(http_call& call, channels_request request) {
  call.catch_up_ahead();
  CO_TRY(all, co_await read_descriptions(call, request));
  if (auto e = co_await drop_unreadable(call, request.uid, all);
      e != errc::none)
    co_return e;
  if (!request.uid.empty())
    if (auto e = co_await add_rights_to(call, request.uid, all);
        e != errc::none)
      co_return e;
  if (auto e = co_await add_notes_to(call, request.uid, all); e != errc::none)
    co_return e;
  if (auto e = co_await add_requests_to(call, all); e != errc::none)
    co_return e;
  if (auto e = co_await add_existence_to(call, all); e != errc::none)
    co_return e;
  std::vector<keyed::profile_row> profiles;
  profiles.reserve(all.size());
  for (const auto& x : all)
    profiles.push_back(x.profile);
  CO_TRY(links, co_await read_logo_links(call, profiles));
  const auto json_of = [&](const channel_description& x) {
    return description_json(call, links, x);
  };
  co_return json_object{}.array("channels", all, json_of).end();
}

} // namespace jindou::actors::http
