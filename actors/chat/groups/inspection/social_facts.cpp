#include "actors/chat/groups/inspection/social_facts.hpp"

#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/users/revocation.hpp"

#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Makes the fact `stale` also cover the reads after the first one.
void note_later_reads(const shell_call& call, table& to, bool succeeded) {
  if (succeeded && !call.stale())
    return;
  for (auto& x : to.facts)
    if (x.name == "stale" && std::exchange(x.text, "yes") == "no")
      to.notes.emplace_back(
        "Names, roles or settings may be missing. See `raft`.");
}

channel_key channel_in_row(const table& x,
                           const std::vector<std::string>& row) {
  const auto key = read_channel_name("channel:" + cell_in(x, row, "channel"));
  return key ? *key : channel_key{};
}

channel_key named_in_row(const table& x, const std::vector<std::string>& row) {
  if (auto uid = cell_in(x, row, "uid"); !uid.empty())
    return {channel_type::person, std::move(uid)};
  auto res = channel_in_row(x, row);
  if (auto peer = cell_in(x, row, "peer");
      !peer.empty() && res.type == channel_type::person)
    res.id = std::move(peer);
  return res;
}

std::string role_cell(const member_facts& x) {
  constexpr std::array names{"member", "owner", "administrator"};
  if (x.observer)
    return "observer";
  return x.has_roles() && x.subscribed
           ? names.at(static_cast<std::size_t>(x.role))
           : "";
}

/// Names the rules of a group that are on.
std::string rules_cell(const shell_call& call, const member_facts& group) {
  std::string res;
  for (const auto& x : named_group_rules)
    if (x.holds_in(group, call.of.config->client_api.group_lines_on))
      res.append(res.empty() ? "" : " ").append(x.name);
  return res;
}

/// Links a ticket and its notes. Other channels get no fact.
void add_facts_of_notes(table& to, const channel_key& channel,
                        std::uint32_t flags) {
  if ((flags & command::channel_flags::has_notes) != 0)
    to.facts.push_back({"notes_group", spell(notes_channel_of(channel))});
  const auto ticket = ticket_of_notes(channel, flags);
  if (ticket.empty())
    return;
  to.facts.push_back(
    {"notes_of", spell(channel_key{channel.type, std::string{ticket}})});
  to.notes.emplace_back("The members of these notes are the staff who can read "
                        "the ticket. Add `staff` to list them.");
}

std::string seconds_cell(std::int64_t seconds) {
  return unless_zero(static_cast<std::uint64_t>(seconds) * 1'000);
}

/// The revocation of a restore is left out, because it is no logout.
/// Units: seconds since 1970, or 0.
waiting<result<std::int64_t>> read_last_logout(shell_call& call,
                                               std::string uid) {
  fetch_named_values query;
  query.prefix = revocations_of(uid);
  query.group = call.group_of(data_owner::user(uid));
  CO_TRY(found, co_await call.read(std::move(query)));
  co_return found.empty() ? std::int64_t{0} : revoked_at(found.front().name);
}

} // namespace

waiting<table> with_names(shell_call& call, table x) {
  if (x.end != outcome::ok)
    co_return x;
  std::vector<channel_key> keys;
  keys.reserve(x.rows.size());
  for (const auto& row : x.rows)
    keys.push_back(named_in_row(x, row));
  const auto found = co_await read_profiles(call, std::move(keys));
  x.columns.push_back({"name"});
  for (std::size_t i = 0; i < x.rows.size(); ++i)
    x.rows[i].push_back(found ? (*found)[i].name : "");
  note_later_reads(call, x, static_cast<bool>(found));
  co_return x;
}

waiting<table> with_roles(shell_call& call, table x, channel_key channel,
                          std::string uid) {
  if (x.end != outcome::ok)
    co_return x;
  std::vector<fetch_member_facts> queries;
  queries.reserve(x.rows.size());
  for (const auto& row : x.rows)
    queries.push_back({channel.id.empty() ? channel_in_row(x, row) : channel,
                       uid.empty() ? cell_in(x, row, "uid") : uid,
                       {}});
  const auto found = co_await call.read_each(std::move(queries));
  x.columns.push_back({"role"});
  for (std::size_t i = 0; i < x.rows.size(); ++i)
    x.rows[i].push_back(found ? role_cell((*found)[i]) : "");
  note_later_reads(call, x, static_cast<bool>(found));
  co_return x;
}

waiting<table> with_user_facts(shell_call& call, table x, std::string uid) {
  if (x.end != outcome::ok)
    co_return x;
  const std::vector<channel_key> own{{channel_type::person, uid}};
  const std::vector<std::string> uids{uid};
  const std::vector<presence_question> asked{{.uid = uid, .with_times = true}};
  const auto profile = co_await read_profiles(call, own);
  const auto hidden = co_await read_hidden_marks(call, uids);
  const auto seen = co_await watching::read_presence_facts(call, asked);
  const auto logout = co_await read_last_logout(call, uid);
  // An erasure is a logout too, but nothing shows that the user has existed.
  const auto shows_logout = logout && fact_in(x, "exists") == "yes";
  x.facts.insert(
    x.facts.end(),
    {{"name", profile ? profile->front().name : ""},
     {"hide_presence",
      profile ? yes_or_no(profile->front().hide_presence) : ""},
     {"hide_read_marks", hidden ? yes_or_no(hidden->front()) : ""},
     {"last_seen", seconds_cell(seen.front().offline_s), kind::time},
     {"last_logout", seconds_cell(shows_logout ? *logout : 0), kind::time}});
  note_later_reads(
    call, x, profile && hidden && logout && seen.front().error == errc::none);
  co_return x;
}

waiting<table> with_group_facts(shell_call& call, table x,
                                channel_key channel) {
  if (x.end != outcome::ok)
    co_return x;
  const std::vector<channel_key> one{channel};
  const auto profile = co_await read_profiles(call, one);
  const auto group = co_await read_member_facts(call, channel, "");
  const auto roles = co_await read_roles(call, channel);
  const auto labels = co_await read_labels(call, one);
  std::string owner;
  for (const auto& row : roles ? *roles : std::vector<keyed::role_row>{})
    if (row.role == keyed::member_role::owner)
      owner = row.uid;
  x.facts.insert(x.facts.end(),
                 {{"name", profile ? profile->front().name : ""},
                  {"user_group", group ? yes_or_no(group->user_group) : ""},
                  {"slow_seconds", unless_zero(group ? group->slow_seconds : 0),
                   kind::number},
                  {"owner", owner},
                  {"rules", group ? rules_cell(call, *group) : ""},
                  {"labels", labels ? labels->front() : ""}});
  add_facts_of_notes(x, channel, group ? group->flags : 0);
  note_later_reads(call, x, profile && group && roles && labels);
  co_return x;
}

waiting<result<std::vector<bool>>>
read_hidden_marks(node_call& call, std::vector<std::string> uids) {
  using keyed::privacy_row;
  std::vector<fetch_rows> queries;
  queries.reserve(uids.size());
  for (const auto& x : uids)
    queries.push_back(keyed::query_rows(keyed::row_with<privacy_row>(x)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::vector<bool> res;
  res.reserve(found.size());
  for (auto& rows : found)
    res.push_back(!rows.empty()
                  && keyed::take_row<privacy_row>(rows[0]).hide_read_marks);
  co_return res;
}

} // namespace jindou::actors::inspection
