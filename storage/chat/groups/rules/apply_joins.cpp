#include "storage/chat/groups/rules/apply_joins.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/sanction_tables.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/applying.hpp"

#include <utility>

namespace jindou::storage {

void note_move(state& in, const channel_key& group, const std::string& uid,
               bool is_own) {
  if (in.mark().feature_level < tenth_feature_level)
    return;
  in.rows().drop<keyed::join_request_row>(group, uid);
  if (is_own && in.mark().feature_level >= eleventh_feature_level)
    in.rows().drop<keyed::kept_exclusion_row>(group, erasure_key(uid));
  if (is_own)
    in.rows().put(keyed::own_move_row{group, uid});
  else
    in.rows().drop<keyed::own_move_row>(group, uid);
}

result<void> join_rules::on(const command::group_join& x) {
  TRY(facts, member_facts_of(state_, x.channel, x.uid));
  if (const auto e = may_join(facts); e != errc::none || facts.subscribed)
    return refuse(e);
  TRY(removed, has_removal(state_, x.channel, x.uid));
  if (removed || x.uid.empty())
    return refuse(errc::denied);
  if (facts.member_count >= members_max_of(facts))
    return refuse(errc::too_large);
  return admit(x.channel, x.uid, x.uid);
}

/// Adds a user who has asked for it.
result<void> join_rules::admit(const channel_key& to, const std::string& uid,
                               const std::string& by) {
  TRY(lists_.on(
    command::members_add{to, command::list::subscriber, false, {uid}}));
  note_move(state_, to, uid, true);
  return social_.add_event(
    {.channel = to, .kind = "members_added", .operator_uid = by}, {uid});
}

/// From level 10 on, a removal also holds in a group that is opened later. A
/// step of a `group_put` follows from the back end's list of members, which
/// need not know the users who have joined by themselves.
result<join_rules::uid_list>
join_rules::barred_by(const command::members_remove& x,
                      const member_facts& group) {
  if (state_.mark().feature_level < tenth_feature_level)
    return group.is_open() ? x.uids : uid_list{};
  uid_list res;
  for (const auto& uid : x.uids) {
    TRY(is_free, state_.rows().has<keyed::own_move_row>(x.channel, uid));
    if (is_free && lists_.deferred_ != nullptr)
      continue;
    if (is_free)
      note_move(state_, x.channel, uid, false);
    res.push_back(uid);
  }
  if (group.is_open())
    return res;
  return group.has_roles()
           ? social_.select_members(x.channel, std::move(res), true)
           : uid_list{};
}

result<void> join_rules::on(const command::members_remove& x) {
  if (!social_.has_group_controls() || x.list != command::list::subscriber
      || x.channel.type != channel_type::group)
    return lists_.on(x);
  TRY(facts, member_facts_of(state_, x.channel, {}));
  TRY(gone, barred_by(x, facts));
  TRY(lists_.on(x));
  return social_.note_removed(x.channel, {}, gone);
}

} // namespace jindou::storage
