#include "actors/chat/groups/group_erasure.hpp"
#include "actors/chat/users/erasure.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <span>
#include <utility>

// The commands `erase` and `erase-group`, which start the same jobs as
// /user/erase and /channel/erase.

namespace jindou::actors::inspection {

namespace {

/// Errors: what was expected.
result<erasure_request, std::string>
erasure_asked(const std::vector<std::string>& words) {
  erasure_request res{std::string{read_uid(words[0])}};
  if (res.uid.empty() || res.uid.size() > limits::name_bytes_max
      || has_special_characters(res.uid) || is_command_channel(res.uid))
    return "a uid has 1 to " + std::to_string(limits::name_bytes_max)
           + " bytes, has no @, # or &, and does not end in ____cmd";
  if (res.uid == well_known::system_uid)
    return std::string{"the system account cannot be erased"};
  for (const auto& word : std::span{words}.subspan(1)) {
    if (word == "keep_ban" || word == "lift_ban")
      res.keeps_ban = word == "keep_ban";
    else if (word == "keep_reports")
      res.keeps_reports = true;
    else
      return std::string{
        "expected `keep_ban`, `lift_ban` or `keep_reports` after the uid"};
  }
  return res;
}

erasure_setting erasure_setting_of(const node_parts& of,
                                   const std::string& uid) {
  erasure_setting res{of.port->cluster_ms()};
  res.revocation.push_back(
    jwt_revocation_of(*of.port, uid, of.config->jwt.life_max));
  return res;
}

table unfinished_erasure(errc why) {
  if (why == errc::too_large)
    return ended(outcome::failed,
                 std::to_string(running_erasures_max)
                   + " users are being erased. Retry when one is done.");
  return ended(outcome::failed, "the erasure may not have started ("
                                  + std::string{to_string(why)}
                                  + "). Run the command again.");
}

waiting<table> run_erase(shell_call& call) {
  const auto wanted = erasure_asked(call.asked.arguments);
  if (!wanted)
    co_return ended(outcome::usage, wanted.error());
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  // With stale data, the erasure could miss a ban that it must keep.
  auto strict = call.next_call(call.writes_until());
  auto setting = erasure_setting_of(call.of, wanted->uid);
  const auto kept = co_await start_erasure(strict, *wanted, std::move(setting));
  if (!kept)
    co_return unfinished_erasure(kept.error());
  call.of.stats->add(counter::bans_kept, *kept ? 1 : 0);
  table res;
  res.facts = {{"uid", wanted->uid},
               {"ban_kept", yes_or_no(*kept)},
               {"files_prefix", files_prefix_of(wanted->uid)}};
  res.notes.emplace_back("The erasure has started, and continues in the "
                         "background. /user/erase_status shows its progress.");
  co_return res;
}

waiting<table> run_erase_group(shell_call& call) {
  const auto id = call.asked.arguments[0];
  if (id.empty() || id.size() > limits::name_bytes_max
      || is_command_channel(id))
    co_return ended(outcome::usage, "the id of a group has 1 to "
                                      + std::to_string(limits::name_bytes_max)
                                      + " bytes, and does not end in ____cmd");
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  auto strict = call.next_call(call.writes_until());
  // A mistyped id, or one in the form `g1/2`, must not look like a success.
  browse query{.what = browse::subject::channel,
               .key = {channel_type::group, id}};
  const auto found = co_await strict.read(std::move(query));
  if (found && found->channels.empty())
    co_return ended(
      outcome::failed,
      "no group has this id. Give the id alone, without the type.");
  result<void> done = found ? result<void>{} : found.error();
  if (done)
    done = co_await start_group_erasure(strict, id);
  if (done)
    done = co_await strict.wait_until_visible();
  if (!done && done.error() == errc::too_large)
    co_return ended(
      outcome::failed,
      "too many groups are being erased. Retry in a few seconds.");
  if (!done)
    co_return unfinished_erasure(done.error());
  table res;
  res.facts = {{"id", id}};
  res.notes.emplace_back(
    "The group is hidden, and its erasure continues in the "
    "background. /channel/erase_status shows its progress.");
  co_return res;
}

void add_erase_group_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "erase-group";
  x.needs = role::operate;
  x.usage = "ID";
  x.sentence = "Erase a group with all messages. This cannot be undone";
  x.example = "erase-group acme:t-1001";
  x.arguments_min = x.arguments_max = 1;
  x.run = as_call(of, run_erase_group);
  to.add(std::move(x));
}

} // namespace

void add_erase_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "erase";
  x.needs = role::operate;
  x.usage = "UID [keep_ban|lift_ban] [keep_reports]";
  x.sentence = "Erase a user with all messages. This cannot be undone. A ban "
               "stays, unless you add lift_ban";
  x.example = "erase mallory keep_reports";
  x.arguments_min = 1;
  x.arguments_max = 3;
  x.run = as_call(of, run_erase);
  to.add(std::move(x));
  add_erase_group_command(to, of);
}

} // namespace jindou::actors::inspection
