#include "storage/chat/groups/rules/apply_social.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/rules/apply_joins.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::member_role;
using keyed::role_row;

errc check_profile(const keyed::profile_row& x) {
  return keyed::check_limits(keyed::description_of<keyed::profile_row>,
                             keyed::values_of(x));
}

/// True if the command changes the record or a list of a channel, in a Raft
/// group that can have user groups.
bool may_affect_roles(const cut_row& mark, const record::head& head) {
  return mark.feature_level >= third_feature_level
         && command::traits_of(command::op{head.op}).notifies
              == command::notifies::channel;
}

/// Only the back end changes the observers. `errc::vetoed` reveals none,
/// because a user who may change the members can also list the observers.
/// Shape: the group exists.
result<errc> check_no_observer(state& in, const channel_key& group,
                               const std::vector<std::string>& uids) {
  TRY(found, in.channels().find(group.type, group.id));
  TRY(all, observers_of(in, found->row));
  const auto observes = [&all](const std::string& uid) {
    return std::ranges::binary_search(all, uid);
  };
  return std::ranges::any_of(uids, observes) ? errc::vetoed : errc::none;
}

} // namespace

// -- creating a group ---------------------------------------------------------

result<void> social_rules::on(const command::group_create& x) {
  REFUSE_IF(check_creation(x));
  TRY(lists_.on(
    command::channel_put{x.channel, command::channel_flags::exists, true}));
  if (res_.error != errc::none)
    return {};
  TRY(lists_.on(
    command::members_add{x.channel, command::list::subscriber, false, x.uids}));
  state_.rows().put(keyed::user_group_row{x.channel, head_.time});
  state_.rows().put(role_row{x.channel, x.owner, member_role::owner});
  if (state_.mark().feature_level >= fifth_feature_level)
    state_.rows().put(keyed::group_creator_row{x.channel, x.owner});
  if (x.groups_max != 0)
    state_.rows().put(keyed::created_group_row{x.owner, x.channel});
  TRY(store_profile({x.channel, x.by, x.profile}));
  return add_event(
    {.channel = x.channel, .kind = "created", .operator_uid = x.by}, x.uids);
}

result<errc> social_rules::check_creation(const command::group_create& x) {
  const auto hash = hash_of_channel(x.channel.type, x.channel.id);
  if (x.channel.type != channel_type::group || x.owner.empty()
      || slot_of(hash) != slot_of(hash_of_user(x.owner))
      || std::ranges::count(x.uids, x.owner) == 0)
    return errc::invalid_argument;
  const auto profile = changed_profile({x.channel}, {{}, {}, x.profile});
  if (check_profile(profile) != errc::none)
    return errc::invalid_argument;
  TRY(facts, member_facts_of(state_, x.channel, x.owner));
  if (facts.user_group)
    return errc::request_reused;
  if ((facts.flags & ~command::channel_flags::was_erased) != 0
      || facts.member_count != 0)
    return errc::not_allowed;
  TRY(more, may_create_more(x));
  return more ? errc::none : errc::too_large;
}

/// At the limit, it stops counting the groups that are empty or disbanded.
result<bool> social_rules::may_create_more(const command::group_create& x) {
  using keyed::created_group_row;
  if (x.groups_max == 0)
    return true;
  TRY(all, state_.rows().list(rows_with<created_group_row>(x.owner)));
  auto count = all.size();
  for (auto i = all.begin(); i != all.end() && count >= x.groups_max; ++i) {
    TRY(facts, member_facts_of(state_, i->channel, {}));
    if (facts.member_count == 0 || facts.is_disbanded()) {
      state_.rows().drop<created_group_row>(x.owner, i->channel);
      --count;
    }
  }
  return count < x.groups_max;
}

// -- members ------------------------------------------------------------------

/// Returns those of `uids` that are members, or those that are not, each once.
/// Shape: the channel exists.
result<social_rules::uid_list>
social_rules::select_members(const channel_key& of, uid_list uids,
                             bool subscribed) {
  TRY(found, state_.channels().find(of.type, of.id));
  const auto chan_no = found->row.chan_no;
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  uid_list res;
  for (auto& uid : uids) {
    TRY(has,
        state_.rows().has<member_row>(chan_no, command::list::subscriber, uid));
    if (has == subscribed && !uid.empty())
      res.push_back(std::move(uid));
  }
  return res;
}

result<void> social_rules::on(const command::group_add& x) {
  TRY(facts, rights_of(x.channel, x.by));
  REFUSE_IF(may_change_members(facts));
  REFUSE_IF(check_no_observer(state_, x.channel, x.uids));
  TRY(fresh, select_members(x.channel, x.uids, false));
  if (fresh.empty())
    return {};
  const auto most = facts.user_group ? x.members_max : members_max_of(facts);
  if (facts.member_count + fresh.size() > most)
    return refuse(errc::too_large);
  TRY(lists_.on(
    command::members_add{x.channel, command::list::subscriber, false, fresh}));
  return add_event(
    {.channel = x.channel, .kind = "members_added", .operator_uid = x.by},
    fresh);
}

result<void> social_rules::on(const command::group_remove& x) {
  TRY(facts, rights_of(x.channel, x.by));
  REFUSE_IF(check_removal(x, facts));
  TRY(gone, select_members(x.channel, x.uids, true));
  // A user could otherwise leave just before the removal, and come back.
  for (const auto& uid : x.uids)
    note_move(state_, x.channel, uid, false);
  TRY(note_removed(x.channel, x.by, facts.is_open() ? x.uids : gone));
  if (gone.empty())
    return {};
  TRY(lists_.on(
    command::members_remove{x.channel, command::list::subscriber, gone}));
  return add_event(
    {.channel = x.channel, .kind = "members_removed", .operator_uid = x.by},
    gone);
}

result<errc> social_rules::check_removal(const command::group_remove& x,
                                         const member_facts& by) {
  auto is_self = [&x](const std::string& uid) { return uid == x.by; };
  if (std::ranges::all_of(x.uids, is_self))
    return may_leave(by);
  if (auto e = may_change_members(by); e != errc::none)
    return e;
  if (std::ranges::any_of(x.uids, is_self) && may_leave(by) != errc::none)
    return may_leave(by);
  TRY(roles, state_.rows().list(rows_with<role_row>(x.channel)));
  auto is_protected = [&x](const role_row& one) {
    return one.uid != x.by && std::ranges::count(x.uids, one.uid) != 0;
  };
  return std::ranges::any_of(roles, is_protected)
           ? result<errc>{errc::not_allowed}
           : check_no_observer(state_, x.channel, x.uids);
}

// -- flags --------------------------------------------------------------------

result<void> social_rules::on(const command::flag_put& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  return lists_.on(x.applied_to(found != nullptr ? found->row.flags : 0));
}

// -- roles --------------------------------------------------------------------

result<void> social_rules::on(const command::role_put& x) {
  TRY(by, rights_of(x.channel, x.by));
  TRY(target, member_facts_of(state_, x.channel, x.uid));
  REFUSE_IF(may_put_role(x, by, target));
  return target.role == x.role ? result<void>{} : store_role(x, by);
}

result<void> social_rules::store_role(const command::role_put& x,
                                      const member_facts& group) {
  TRY(roles, state_.rows().list(rows_with<role_row>(x.channel)));
  const auto administrators
    = std::ranges::count(roles, member_role::administrator, &role_row::role);
  if (x.role == member_role::administrator
      && std::cmp_greater_equal(administrators, role_row::administrators_max))
    return refuse(errc::too_large);
  begin_roles(x.channel, group);
  for (const auto& old : roles)
    if (old.uid == x.uid
        || (old.role == member_role::owner && x.role == member_role::owner))
      state_.rows().drop<role_row>(x.channel, old.uid);
  if (x.role != member_role::member)
    state_.rows().put(role_row{x.channel, x.uid, x.role});
  res_.changed = 1;
  // The actor of a read-only group caches who has a role.
  lists_.channel_changed(x.channel);
  TRY(marks_.members(x.channel));
  return add_event({.channel = x.channel,
                    .kind = "role_changed",
                    .operator_uid = x.by,
                    .role = x.role},
                   {x.uid});
}

result<void> social_rules::review_roles() {
  if (res_.changed == 0 || !may_affect_roles(state_.mark(), head_))
    return {};
  TRY(found, state_.channels().find(res_.chan_no));
  if (found == nullptr || found->row.key.type != channel_type::group)
    return {};
  const auto key = found->row.key;
  TRY(group, member_facts_of(state_, key, {}));
  if (!group.has_roles())
    return {};
  // Nobody can join such a group.
  const auto has_ended = group.is_disbanded() || group.member_count == 0;
  if (has_group_controls() && has_ended)
    state_.rows().drop<keyed::removed_member_row>(key);
  if (has_kept_removals() && has_ended)
    state_.rows().drop<keyed::kept_removal_row>(key);
  return drop_former_roles(key, group);
}

/// A user group with succession always gets an owner. A group with its own id
/// needs none, so only an owner who goes has a successor there.
result<void> social_rules::drop_former_roles(const channel_key& key,
                                             const member_facts& group) {
  TRY(roles, state_.rows().list(rows_with<role_row>(key)));
  const auto open = !group.is_disbanded();
  auto lacks_owner = group.user_group;
  for (const auto& x : roles) {
    TRY(stays, state_.rows().has<member_row>(res_.chan_no,
                                             command::list::subscriber, x.uid));
    if (!stays || !open)
      state_.rows().drop<role_row>(key, x.uid);
    if (x.role == member_role::owner)
      lacks_owner = !stays;
  }
  if (!open)
    return roles.empty() ? result<void>{} : marks_.members(key);
  if (!lacks_owner || !group.has(keyed::group_rule::succession))
    return {};
  TRY(marks_.members(key));
  return choose_owner(key, res_.chan_no);
}

result<void> social_rules::choose_owner(const channel_key& of, chan_t chan_no) {
  TRY(uid, take_successor(of, chan_no));
  if (uid.empty())
    return {};
  state_.rows().put(role_row{of, uid, member_role::owner});
  // The command itself can have the first event of this entry.
  return add_event({.event = 1,
                    .channel = of,
                    .kind = "role_changed",
                    .role = member_role::owner},
                   {uid});
}

// -- events -------------------------------------------------------------------

/// `x.event` is the place of the event within its command. Each new event
/// deletes up to two old ones, so the table shrinks after a burst.
result<void> social_rules::add_event(keyed::channel_event_row x,
                                     const uid_list& uids) {
  using row = keyed::channel_event_row;
  for (int i = 0; i < 2; ++i) {
    TRY(first, state_.rows().list(rows_with<row>(), 1));
    if (first.empty() || first.front().time + row::kept_ms > head_.log_time)
      break;
    state_.rows().drop<row>(first.front().event);
  }
  x.event = change_number_of(head_.index, lists_.earlier_events_ + x.event);
  x.time = head_.log_time;
  if (uids.empty())
    state_.rows().put(x);
  for (const auto& uid : uids) {
    x.uid = uid;
    state_.rows().put(x);
  }
  return {};
}

} // namespace jindou::storage
