#include "actors/chat/users/kept_bans.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"

#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

table unfinished_ban(errc why) {
  return ended(outcome::failed, "the change may not have taken effect ("
                                  + std::string{to_string(why)}
                                  + "). Run the command again.");
}

/// What `ban`, `unban` or `unmute` changes.
struct restriction {
  std::string_view command;
  /// The fact that has the new state.
  std::string_view fact;
  std::uint32_t flag = 0;
  bool on = false;
  std::string_view usage, sentence, example;
  /// Says why nothing has changed.
  std::string_view unchanged;
};

constexpr std::array restriction_commands{
  restriction{"ban", "ban", command::channel_flags::ban, true, "UID",
              "Close all sessions of a user and reject new logins",
              "ban mallory", "was already banned"},
  restriction{"unban", "ban", command::channel_flags::ban, false,
              "UID|channel:ID/TYPE",
              "Let a banned user log in again, or lift the ban of a group",
              "unban mallory", "was not banned"},
  restriction{"unmute", "send_ban", command::channel_flags::send_ban, false,
              "UID", "Let a muted user send messages again", "unmute mallory",
              "was not muted"},
};

/// Errors: what was expected.
result<channel_key, std::string> restricted_record(const restriction& what,
                                                   std::string_view word) {
  if (what.command == "unban" && word.starts_with("channel:"))
    if (auto group = read_channel_name(word);
        !group || group->type != channel_type::person)
      return group;
  const std::string uid{read_uid(word)};
  // With an `@`, the flag would be set on the chat between two users.
  if (uid.empty() || uid.size() > limits::name_bytes_max
      || has_special_characters(uid) || is_command_channel(uid))
    return "a uid has 1 to " + std::to_string(limits::name_bytes_max)
           + " bytes, has no @, # or &, and does not end in ____cmd";
  return channel_key{channel_type::person, uid};
}

/// Returns true if this has changed the flag or its mark. `flags` are those of
/// `record`.
waiting<result<bool>> store_as_operator(shell_call& call,
                                        const restriction& what,
                                        channel_key record,
                                        std::uint32_t flags) {
  result<bool> lifted = false;
  if (!what.on && record.type == channel_type::person)
    lifted = co_await lift_kept_bans(call, record.id, what.flag);
  if (call.stale())
    co_return errc::unavailable;
  // `ban` takes over a moderator's ban, so that no moderator can lift it.
  const auto now
    = flags & (what.flag | command::channel_flags::marks_of(what.flag));
  // After a kept ban, the write of the flag makes the user actors read again.
  if (!lifted || (!*lifted && now == (what.on ? what.flag : 0)))
    co_return lifted;
  CO_TRY(co_await change_flag(call, std::move(record), what.flag, what.on));
  co_return true;
}

/// Errors: `errc::not_allowed` if the back end or the operator has set the
///         flag.
waiting<result<bool>> lift_as_moderator(shell_call& call,
                                        const restriction& what,
                                        channel_key record,
                                        std::uint32_t flags) {
  result<std::uint32_t> kept = 0U;
  if (record.type == channel_type::person)
    kept = co_await read_kept_bans(call, record.id, what.flag);
  CO_TRY(kept);
  if (call.stale())
    co_return errc::unavailable;
  const auto marked = what.flag | command::channel_flags::marks_of(what.flag);
  if (*kept != 0 || (flags & marked) == what.flag)
    co_return errc::not_allowed;
  if ((flags & marked) == 0)
    co_return false;
  // With the mark, the command leaves a flag that was taken over meanwhile.
  CO_TRY(co_await change_flag(call, record, marked, false));
  CO_TRY(after, co_await fetch_view(call, record));
  if ((after.flags & marked) == what.flag)
    co_return errc::not_allowed;
  co_return true;
}

/// An earlier attempt may have failed after its write, so this always runs.
waiting<result<void>> enforce_restriction(shell_call& call, channel_key record,
                                          bool ends_sessions) {
  if (ends_sessions)
    CO_TRY(co_await end_banned_sessions(call, record.id));
  call.note_change(data_owner::channel(record));
  co_return co_await call.wait_until_visible();
}

table restriction_table(const restriction& what, const channel_key& record,
                        bool changed) {
  const auto is_user = record.type == channel_type::person;
  table res;
  res.facts
    = {{is_user ? "uid" : "channel", is_user ? record.id : spell(record)},
       {std::string{what.fact}, yes_or_no(what.on)},
       {"changed", yes_or_no(changed)}};
  if (changed)
    return res;
  res.notes.push_back(std::string{is_user ? "This user " : "This channel "}
                      + std::string{what.unchanged} + ".");
  if (is_user && what.command == "unban")
    res.notes.emplace_back("For a group, run `unban channel:ID/2`.");
  return res;
}

waiting<table> change_restriction(restriction what, shell_call& call) {
  const auto record = restricted_record(what, call.asked.arguments[0]);
  if (!record)
    co_return ended(outcome::usage, record.error());
  if (call.of.receives_move())
    co_return ended(outcome::failed,
                    "this node only receives a move from WuKongIM v2");
  const auto before = co_await fetch_view(call, *record);
  if (call.stale())
    co_return ended(outcome::failed,
                    "nothing was changed, because the Raft group of this user "
                    "has no leader or this node lags");
  if (!before)
    co_return unfinished_ban(before.error());
  auto* store
    = call.asked.as == role::operate ? store_as_operator : lift_as_moderator;
  const auto changed = co_await store(call, what, *record, before->flags);
  if (!changed && changed.error() == errc::not_allowed)
    co_return ended(outcome::failed, "the back end or the operator has set "
                                     "this, so a moderator cannot lift it");
  if (!changed)
    co_return unfinished_ban(changed.error());
  if (auto done = co_await enforce_restriction(call, *record, what.on); !done)
    co_return unfinished_ban(done.error());
  co_return restriction_table(what, *record, *changed);
}

} // namespace

void add_ban_commands(registry& to, const node_parts& of) {
  for (const auto& what : restriction_commands) {
    shell_command x;
    x.name = what.command;
    x.needs = role::operate;
    x.for_moderators = !what.on;
    x.usage = what.usage;
    x.sentence = what.sentence;
    x.example = what.example;
    x.arguments_min = 1;
    x.arguments_max = 1;
    x.run = as_call(of, std::bind_front(change_restriction, what));
    to.add(std::move(x));
  }
}

} // namespace jindou::actors::inspection
