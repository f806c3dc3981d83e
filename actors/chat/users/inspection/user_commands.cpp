#include "actors/chat/conversations/inspection/user_conversations.hpp"
#include "actors/chat/files/inspection/file_commands.hpp"
#include "actors/chat/groups/inspection/social_facts.hpp"
#include "actors/chat/groups/inspection/social_lists.hpp"
#include "actors/chat/push/inspection/user_pushes.hpp"
#include "actors/chat/users/inspection/device_tokens_table.hpp"
#include "actors/chat/users/kept_bans.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

table users_table(const online_users& online, const browsed& found) {
  namespace flags = command::channel_flags;
  table res;
  res.columns = {{"uid"},
                 {"created", kind::time},
                 {"ban"},
                 {"send_ban"},
                 {"sessions", kind::number}};
  for (const auto& x : found.users)
    res.rows.push_back({x.uid, unless_zero(x.created),
                        x.flags ? flag_cell(*x.flags, flags::ban) : "",
                        x.flags ? flag_cell(*x.flags, flags::send_ban) : "",
                        std::to_string(online.devices(x.uid).size())});
  return res;
}

/// A user who is online can lack all rows, for example before an upgrade is
/// finalized.
table table_about_user(const std::string& uid, const browsed& found,
                       bool online) {
  table res;
  res.facts
    = {{"uid", uid}, {"exists", yes_or_no(online || !found.users.empty())}};
  return res;
}

table account_table(const std::string& uid, const browsed& found, bool system,
                    std::size_t sessions) {
  namespace flags = command::channel_flags;
  const auto own
    = found.channels.empty() ? browsed_channel{} : found.channels.front();
  const auto created = found.users.empty() ? 0 : found.users.front().created;
  auto res = table_about_user(uid, found, sessions > 0);
  res.facts.insert(
    res.facts.end(),
    {{"created", unless_zero(created), kind::time},
     {"ban", flag_cell(own.flags, flags::ban)},
     {"send_ban", flag_cell(own.flags, flags::send_ban)},
     {"disband", flag_cell(own.flags, flags::disband)},
     {"allow_stranger", flag_cell(own.flags, flags::allow_stranger)},
     {"system", yes_or_no(system)},
     {"online", yes_or_no(sessions > 0)},
     {"sessions", std::to_string(sessions), kind::number},
     {"devices", std::to_string(found.devices.size()), kind::number},
     {"deny", std::to_string(own.counts[1]), kind::number},
     {"allow", std::to_string(own.counts[2]), kind::number}});
  return res;
}

table devices_table(const std::string& uid, const browsed& found,
                    const std::vector<online_device>& sessions) {
  constexpr std::array names{"app", "web", "pc"};
  auto res = table_about_user(uid, found, !sessions.empty());
  res.columns = {{"flag", kind::number},
                 {"device"},
                 {"level"},
                 {"token"},
                 {"updated", kind::time},
                 {"sessions", kind::number}};
  for (const auto& x : found.devices)
    res.rows.push_back(
      {std::to_string(x.flag), x.flag < names.size() ? names[x.flag] : "other",
       x.level == device_level::master ? "master" : "slave",
       yes_or_no(x.has_token), unless_zero(x.updated),
       std::to_string(
         std::ranges::count(sessions, x.flag, &online_device::flag))});
  return res;
}

waiting<table> list_named_conversations(shell_call& call, std::string uid) {
  auto res = co_await list_conversations(call, uid);
  res = co_await with_names(call, std::move(res));
  const channel_key of_each_row;
  co_return co_await with_roles(call, std::move(res), of_each_row, uid);
}

waiting<table> show_stored_user(shell_call& call) {
  const auto& words = call.asked.arguments;
  const std::string uid{read_uid(words[0])};
  const auto part = words.size() > 1 ? words[1] : "";
  if (uid.empty())
    co_return ended(outcome::usage, "the uid must not be empty");
  if (part == "conversations")
    co_return co_await list_named_conversations(call, uid);
  if (part == "blocks")
    co_return co_await list_blocks(call, uid);
  if (part == "uploads")
    co_return co_await list_rejected_uploads(call, uid);
  if (part == "push")
    co_return co_await list_push_registrations(call, uid);
  if (part == "tokens")
    co_return co_await list_device_tokens(call, uid);
  if (!part.empty() && part != "devices")
    co_return ended(outcome::usage,
                    "expected `devices`, `tokens`, `push`, "
                    "`conversations`, `blocks` or `uploads` after the uid");
  // The other facts are useful even if this read fails.
  const auto kept = co_await read_kept_bans(call, uid);
  const auto view = [&](browsed found) {
    const auto sessions = call.of.online.devices(uid);
    if (part == "devices")
      return devices_table(uid, found, sessions);
    if (kept && !found.channels.empty())
      found.channels.front().flags |= *kept;
    return account_table(uid, found, call.of.is_system_account(uid),
                         sessions.size());
  };
  const browse query{browse::subject::user, {0, uid}};
  auto res = co_await browse_table(call, query, view);
  if (!part.empty())
    co_return res;
  res = co_await with_user_facts(call, std::move(res), uid);
  res = co_await with_push_facts(call, std::move(res), uid);
  co_return co_await with_upload_facts(call, std::move(res), uid);
}

waiting<table> list_users(shell_call& call) {
  const browse query{browse::subject::users, {0, prefix_asked(call.asked)}};
  const browsed_view view = std::bind_front(users_table, call.of.online);
  auto res = co_await browse_table(call, query, view);
  co_return co_await with_names(call, std::move(res));
}

void add_user_list_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "users";
  x.sentence = "List the stored users, page by page";
  x.example = "users --prefix al";
  x.options = {prefix_option, after_option};
  x.limit = browsed_rows_usual;
  x.run = as_call(of, list_users);
  to.add(std::move(x));
}

} // namespace

void add_user_commands(registry& to, const node_parts& of) {
  add_user_list_command(to, of);
  shell_command x;
  x.name = "user";
  x.usage = "UID [devices|tokens|push|conversations|blocks|uploads]";
  x.sentence = "Show the name and flags of a stored user, or a list";
  x.example = "user alice devices";
  x.arguments_min = 1;
  x.arguments_max = 2;
  x.options = {after_option};
  x.limit = browsed_rows_usual;
  x.run = as_call(of, show_stored_user);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
