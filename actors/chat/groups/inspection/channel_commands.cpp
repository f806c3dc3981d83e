#include "actors/chat/groups/inspection/social_facts.hpp"
#include "actors/chat/groups/inspection/social_lists.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/chat/groups/send_ban.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// In the order of `command::list`.
constexpr std::array<std::string_view, 3> member_list_names{"members", "deny",
                                                            "allow"};

table channels_table(const browsed& found) {
  namespace flags = command::channel_flags;
  table res;
  res.columns = {{"channel"},
                 {"id"},
                 {"type", kind::number},
                 {"members", kind::number},
                 {"last_seq", kind::number},
                 {"ban"},
                 {"disband"},
                 {"created", kind::time}};
  for (const auto& x : found.channels)
    res.rows.push_back({spell(x.key), x.key.id, std::to_string(x.key.type),
                        std::to_string(x.counts[0]), std::to_string(x.last_seq),
                        flag_cell(x.flags, flags::ban),
                        flag_cell(x.flags, flags::disband),
                        unless_zero(x.created)});
  return res;
}

void add_retention_facts(table& to, const retention_view& x,
                         const retention_policy& by_default) {
  constexpr std::uint64_t ns_per_s = 1'000'000'000;
  const auto policy = x.policy().value_or(by_default);
  const auto* inherited = x.of_type ? "type" : "options";
  to.facts.insert(
    to.facts.end(),
    {{"max_age", unless_zero(policy.age_s_max * ns_per_s), kind::duration},
     {"max_count", unless_zero(policy.count_max), kind::number},
     {"retention_source", x.own ? "channel" : inherited},
     {"hidden_to", std::to_string(x.hidden_to), kind::number},
     {"removed_to", std::to_string(x.removed_to), kind::number}});
}

bool has_existing_channel(const browsed& x) {
  return !x.channels.empty() && !x.channels.front().is_erased();
}

table stored_channel_table(const channel_key& key, const browsed& found,
                           const retention_policy& by_default) {
  namespace flags = command::channel_flags;
  const auto x
    = found.channels.empty() ? browsed_channel{} : found.channels.front();
  table res;
  res.facts = {{"channel", spell(key)},
               {"id", key.id},
               {"type", std::to_string(key.type), kind::number},
               {"exists", yes_or_no(has_existing_channel(found))},
               {"created", unless_zero(x.created), kind::time},
               {"updated", unless_zero(x.updated), kind::time},
               {"ban", flag_cell(x.flags, flags::ban)},
               {"disband", flag_cell(x.flags, flags::disband)},
               {"send_ban", flag_cell(x.flags, send_ban_flag_of(key))},
               {"large", flag_cell(x.flags, flags::large)},
               {"allow_stranger", flag_cell(x.flags, flags::allow_stranger)},
               {"members", std::to_string(x.counts[0]), kind::number},
               {"deny", std::to_string(x.counts[1]), kind::number},
               {"allow", std::to_string(x.counts[2]), kind::number},
               {"first_seq", unless_zero(x.first_seq), kind::number},
               {"last_seq", std::to_string(x.last_seq), kind::number},
               {"messages", std::to_string(x.messages), kind::number}};
  for (const auto& one : flags::group_flags)
    if (one.bit != flags::chat_send_ban)
      res.facts.push_back({std::string{one.name}, flag_cell(x.flags, one.bit)});
  add_retention_facts(res, found.retention, by_default);
  if (x.is_erased())
    res.notes.emplace_back("The group was erased. Only its id and its counters "
                           "remain.");
  return res;
}

table member_list_table(const browse& query, const browsed& found,
                        const online_users& online) {
  const auto exists = has_existing_channel(found);
  const auto list = static_cast<std::size_t>(query.list);
  const auto count = exists ? found.channels.front().counts[list] : 0;
  table res;
  res.facts = {{"channel", spell(query.key)},
               {"exists", yes_or_no(exists)},
               {"count", std::to_string(count), kind::number}};
  res.columns = {{"uid"}, {"since", kind::time}, {"sessions", kind::number}};
  for (const auto& x : found.members)
    res.rows.push_back({x.uid, unless_zero(x.since),
                        std::to_string(online.devices(x.uid).size())});
  return res;
}

waiting<table> show_stored_channel(shell_call& call) {
  const auto& words = call.asked.arguments;
  const auto key = read_channel_name(words[0]);
  if (!key)
    co_return ended(outcome::usage, key.error());
  if (words.size() > 1 && words[1] == "roles")
    co_return co_await list_roles(call, *key);
  if (words.size() > 1 && words[1] == "observers")
    co_return co_await list_observer_rows(call, *key);
  if (words.size() > 1 && words[1] == "staff")
    co_return co_await list_staff_rows(call, *key);
  browse query{browse::subject::channel, *key};
  if (words.size() > 1) {
    const auto* name = std::ranges::find(member_list_names, words[1]);
    if (name == member_list_names.end())
      co_return ended(outcome::usage,
                      "expected `members`, `roles`, `observers`, `staff`, "
                      "`deny` or `allow` after the channel");
    query.what = browse::subject::members;
    query.list = static_cast<command::list>(name - member_list_names.begin());
  }
  const auto view = [&](const browsed& found) {
    return words.size() > 1
             ? member_list_table(query, found, call.of.online)
             : stored_channel_table(*key, found, policy_of(*call.of.config));
  };
  auto res = co_await browse_table(call, query, view);
  if (words.size() == 1)
    co_return co_await with_group_facts(call, std::move(res), *key);
  res = co_await with_names(call, std::move(res));
  co_return co_await with_roles(call, std::move(res), *key, "");
}

waiting<table> list_channels(shell_call& call) {
  const auto type = static_cast<std::uint8_t>(call.asked.number("type", 0));
  const browse query{browse::subject::channels,
                     {type, prefix_asked(call.asked)}};
  auto res = co_await browse_table(call, query, channels_table);
  co_return co_await with_names(call, std::move(res));
}

void add_channel_list_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "channels";
  x.sentence = "List the stored channels, page by page";
  x.example = "channels --type 2 --prefix te";
  x.options = {
    prefix_option,
    {"type", option::type::number, 1, UINT8_MAX, "Only channels of this type"},
    after_option};
  x.limit = browsed_rows_usual;
  x.run = as_call(of, list_channels);
  to.add(std::move(x));
}

} // namespace

void add_channel_commands(registry& to, const node_parts& of) {
  add_channel_list_command(to, of);
  shell_command x;
  x.name = "channel";
  x.usage = "ID/TYPE [members|roles|observers|staff|deny|allow]";
  x.sentence = "Show the flags and retention of a stored channel, or a list";
  x.example = "channel team/2 members";
  x.arguments_min = 1;
  x.arguments_max = 2;
  x.options = {after_option};
  x.limit = browsed_rows_usual;
  x.run = as_call(of, show_stored_channel);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
