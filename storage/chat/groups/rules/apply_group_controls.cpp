#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/group_labels_row.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/policy/audience.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/rules/apply_joins.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/applying.hpp"
#include "storage/state/rules/pending_changes.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

// The rules of groups from feature level 4 on: the commands of
// `group_commands.hpp`, the removed members and the succession.

namespace jindou::storage {

using keyed::removed_member_row;

namespace {

errc objection_to(const command::flags_put& x, const member_facts& by) {
  namespace bits = command::channel_flags;
  const auto who
    = x.by.empty() ? bits::setter::back_end : bits::setter::administrators;
  if ((x.mask & ~(bits::switches & bits::settable_by(who))) != 0
      || x.slow_seconds > keyed::slow_mode_row::seconds_max)
    return errc::invalid_argument;
  if (x.slow_seconds
      && (x.channel.type != channel_type::group
          || is_command_channel(x.channel.id)))
    return errc::unsupported;
  return x.by.empty() ? errc::none : may_manage(by);
}

bool marks_back_end_silences(const state& in, const member_facts& group) {
  return group.user_group && in.mark().feature_level >= eleventh_feature_level;
}

} // namespace

bool social_rules::has_group_controls() const {
  return state_.mark().feature_level >= fourth_feature_level;
}

bool social_rules::has_kept_removals() const {
  return state_.mark().feature_level >= fifth_feature_level;
}

/// Earlier releases give a user on the deny list all rights of the role.
result<member_facts> social_rules::rights_of(const channel_key& in,
                                             std::string_view uid) {
  auto res = member_facts_of(state_, in, uid);
  if (res && !has_group_controls())
    res->denied = false;
  return res;
}

// -- removals -----------------------------------------------------------------

/// A user who leaves was a member again, so an earlier removal ends.
result<void> social_rules::note_removed(const channel_key& from,
                                        const std::string& by,
                                        const uid_list& uids) {
  if (!has_group_controls())
    return {};
  auto& rows = state_.rows();
  for (const auto& uid : uids) {
    if (uid == by)
      rows.drop<removed_member_row>(from, uid);
    else if (!uid.empty())
      rows.put(removed_member_row{from, uid, head_.time});
    if (uid == by && has_kept_removals())
      rows.drop<keyed::kept_removal_row>(from, erasure_key(uid));
    if (!uid.empty())
      note_move(state_, from, uid, uid == by);
  }
  if (std::cmp_equal(std::ranges::count(uids, by), uids.size()))
    return {};
  TRY(all, rows.list(rows_with<removed_member_row>(from)));
  if (all.size() <= removed_member_row::kept_max)
    return {};
  std::ranges::stable_sort(all, {}, &removed_member_row::time);
  for (const auto& old :
       std::span{all}.first(all.size() - removed_member_row::kept_max))
    rows.drop<removed_member_row>(from, old.uid);
  return {};
}

result<void> social_rules::on(const command::removal_keep& x) {
  TRY(found, state_.rows().find<removed_member_row>(x.channel, x.uid));
  if (!found)
    return {};
  TRY(facts, member_facts_of(state_, x.channel, x.uid));
  state_.rows().drop<removed_member_row>(x.channel, x.uid);
  res_.changed = 1;
  if (facts.subscribed || found->time >= x.before)
    return {};
  // The erasure succeeds even if the group has too many of these rows.
  command::applied ignored;
  return table_rules{state_, head_, ignored}.on(
    keyed::put_row(keyed::kept_removal_row{x.channel, erasure_key(x.uid)}));
}

// -- who may write ------------------------------------------------------------

result<void> social_rules::on(const command::group_silence& x) {
  TRY(by, member_facts_of(state_, x.channel, x.by));
  TRY(target, member_facts_of(state_, x.channel, x.uid));
  REFUSE_IF(x.by.empty() ? may_back_end_manage(by)
                         : may_silence(by, target, x.silenced));
  // The back end makes the entry of an administrator its own.
  if (x.by.empty() && x.silenced && target.denied
      && (by.takes_roles || marks_back_end_silences(state_, by))
      && !target.denied_by_back_end) {
    if (by.takes_roles)
      state_.rows().drop<keyed::silence_by_user_row>(x.channel, x.uid);
    else
      state_.rows().put(keyed::back_end_silence_row{x.channel, x.uid});
    return marks_.members(x.channel);
  }
  if (target.denied == x.silenced)
    return {};
  if (x.silenced && !target.subscribed
      && !is_public_group(x.channel, target.flags))
    return refuse(errc::not_found);
  if (x.silenced && by.denied_count >= command::group_silence::silenced_max)
    return refuse(errc::too_large);
  return store_silence(x, by);
}

result<void> social_rules::store_silence(const command::group_silence& x,
                                         const member_facts& group) {
  constexpr auto deny = command::list::deny;
  begin_roles(x.channel, group);
  TRY(x.silenced
        ? lists_.on(command::members_add{x.channel, deny, false, {x.uid}})
        : lists_.on(command::members_remove{x.channel, deny, {x.uid}}));
  if (x.silenced)
    pending_changes{state_, head_}.silenced(x.channel, x.uid);
  if (x.silenced && !x.by.empty() && !group.user_group)
    state_.rows().put(keyed::silence_by_user_row{x.channel, x.uid});
  if (x.silenced && x.by.empty() && marks_back_end_silences(state_, group))
    state_.rows().put(keyed::back_end_silence_row{x.channel, x.uid});
  TRY(marks_.members(x.channel));
  return add_event({.channel = x.channel,
                    .kind = x.silenced ? "silenced" : "silence_ended",
                    .operator_uid = x.by},
                   {x.uid});
}

void social_rules::begin_roles(const channel_key& key,
                               const member_facts& group) {
  if (!group.has_roles())
    state_.rows().put(keyed::group_rules_row{key});
}

result<void> social_rules::on(const command::group_settings& x) {
  TRY(by, member_facts_of(state_, x.channel, x.by));
  const auto rule = x.open ? may_change_members : may_manage;
  const auto e = x.by.empty() ? may_back_end_manage(by) : rule(by);
  if (e != errc::none || x.applied_to(by.flags) == by.flags)
    return refuse(e);
  begin_roles(x.channel, by);
  return store_flags(x.channel, x.applied_to(by.flags), x.by);
}

/// These give the group no roles, so that lifting them leaves no trace.
template <class Command>
  requires std::same_as<Command, command::group_freeze>
           || std::same_as<Command, command::finality_put>
result<void> social_rules::on(const Command& x) {
  TRY(group, member_facts_of(state_, x.channel, {}));
  if (!group.user_group && !group.takes_roles)
    return refuse(errc::unsupported);
  return x.applied_to(group.flags) == group.flags
           ? result<void>{}
           : store_flags(x.channel, x.applied_to(group.flags), {});
}

template result<void> social_rules::on(const command::group_freeze&);
template result<void> social_rules::on(const command::finality_put&);

result<void> social_rules::on(const command::flags_put& x) {
  namespace bits = command::channel_flags;
  using keyed::slow_mode_row;
  TRY(by, member_facts_of(state_, x.channel, x.by));
  REFUSE_IF(objection_to(x, by));
  TRY(lists_.on(command::channel_put{x.channel, bits::exists, true}));
  if (res_.error != errc::none)
    return {};
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  const auto before = found->row.flags;
  const auto seconds = x.slow_seconds.value_or(by.slow_seconds);
  if (seconds == by.slow_seconds && x.applied_to(before) == before)
    return {};
  if (seconds != 0)
    state_.rows().put(slow_mode_row{x.channel, seconds});
  else if (by.slow_seconds != 0)
    state_.rows().drop<slow_mode_row>(x.channel);
  return store_flags(x.channel, x.applied_to(before), x.by);
}

/// A user's ban takes the path of `flag_put`, which tells the user's devices.
result<void> social_rules::on(const command::send_ban_put& x) {
  namespace bits = command::channel_flags;
  TRY(last, state_.rows().find<keyed::send_ban_row>(x.channel));
  if (x.expected_version != command::send_ban_put::any_version
      && x.expected_version != (last ? last->version : 0))
    return refuse(errc::version_conflict);
  if (is_own_channel_of_user(x.channel))
    return on(command::flag_put{x.channel, bits::send_ban, x.on});
  TRY(lists_.on(command::channel_put{x.channel, bits::exists, true}));
  if (res_.error != errc::none)
    return {};
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  const auto before = found->row.flags;
  if (x.applied_to(before) == before)
    return {};
  TRY(store_flags(x.channel, x.applied_to(before), {}));
  return note_send_ban(state_, x.channel, x.on);
}

/// Shape: the channel exists.
result<void> social_rules::store_flags(const channel_key& of,
                                       std::uint32_t flags,
                                       const std::string& by) {
  TRY(found, state_.channels().find(of.type, of.id));
  auto& row = found->row;
  row.flags = flags;
  row.updated = head_.time;
  res_.chan_no = row.chan_no;
  res_.changed = 1;
  state_.channels().touch(*found);
  lists_.channel_changed(of);
  TRY(marks_.profile(of));
  if (of.type != channel_type::group)
    return {};
  return add_event(
    {.channel = of, .kind = "settings_changed", .operator_uid = by}, {});
}

result<void> social_rules::on(const command::group_rules_put& x) {
  TRY(group, member_facts_of(state_, x.channel, {}));
  const auto before = group.rules.value_or(keyed::chosen_rules{});
  const auto rules = before.followed_by(x.rules);
  if (const auto e = may_back_end_manage(group);
      e != errc::none || rules == before)
    return refuse(e);
  state_.rows().put(keyed::group_rules_row{x.channel, rules});
  res_.changed = 1;
  TRY(marks_.profile(x.channel));
  return add_event({.channel = x.channel, .kind = "settings_changed"}, {});
}

result<void> social_rules::on(const command::labels_put& x) {
  using keyed::group_labels_row;
  TRY(group, member_facts_of(state_, x.channel, {}));
  TRY(old, labels_of(state_.rows(), x.channel));
  if (!group.user_group && !group.takes_roles)
    return refuse(errc::unsupported);
  if (x.labels == old)
    return {};
  TRY((table_rules{state_, head_, res_}.on(
    keyed::put_row(group_labels_row{x.channel, x.labels}))));
  if (res_.error != errc::none)
    return {};
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  auto& flags = found->row.flags;
  flags |= command::channel_flags::labelled;
  if (x.labels.empty()) {
    flags &= ~command::channel_flags::labelled;
    state_.rows().drop<group_labels_row>(x.channel);
  }
  state_.channels().touch(*found);
  TRY(marks_.profile(x.channel));
  return add_event({.channel = x.channel, .kind = "settings_changed"}, {});
}

result<void> social_rules::on(const command::group_disband& x) {
  TRY(by, member_facts_of(state_, x.channel, x.by));
  if (const auto e = may_disband(by); e != errc::none || by.is_disbanded())
    return refuse(e);
  TRY(lists_.on(command::channel_disband{x.channel}));
  return add_event(
    {.channel = x.channel, .kind = "disbanded", .operator_uid = x.by}, {});
}

// -- succession ---------------------------------------------------------------

/// Returns "" if the group is empty. The row with the choice is missing if, for
/// example, the owner has changed since the node that removes it has looked.
result<std::string> social_rules::take_successor(const channel_key& of,
                                                 chan_t chan_no) {
  auto& rows = state_.rows();
  using maybe_row = std::optional<keyed::successor_row>;
  TRY(found, has_group_controls() ? rows.find<keyed::successor_row>(of)
                                  : result<maybe_row>{maybe_row{}});
  if (found) {
    rows.drop<keyed::successor_row>(of);
    TRY(stays,
        rows.has<member_row>(chan_no, command::list::subscriber, found->uid));
    if (stays)
      return found->uid;
  }
  TRY(all, successors_of(state_, of, chan_no, 1));
  return all.empty() ? std::string{} : all.front().uid;
}

} // namespace jindou::storage
