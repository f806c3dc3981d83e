#include "storage/chat/groups/rules/apply_sanctions.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/rules/apply_joins.hpp"
#include "storage/chat/groups/rules/apply_notes.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/reads/table_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"

#include <algorithm>

namespace jindou::storage {

// -- before a command ---------------------------------------------------------

result<void> sanction_rules::prepare(const command::any& x) {
  const auto* group = group_changed_by(x);
  if (group == nullptr || state_.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(adds, adds_barred_user(*group, x));
  if (adds)
    return refuse(errc::version_conflict);
  return drop_ended_links(state_, *group, head_.time);
}

result<bool> sanction_rules::adds_barred_user(const channel_key& group,
                                              const command::any& x) {
  const auto* put = std::get_if<command::group_put>(&x);
  const auto steps
    = put != nullptr ? command::steps_of(*put) : std::vector<command::any>{};
  const auto is_skipped = [](const sanctioned_user& one) {
    return policy::prevents(one.sanction, policy::occasion::addition);
  };
  for (const auto& one : put != nullptr ? std::span{steps} : std::span{&x, 1}) {
    const auto uids = command::users_added_by(one);
    if (uids.empty())
      continue;
    TRY(found, sanctions_among(state_, group, uids));
    if (std::ranges::any_of(found, is_skipped))
      return true;
  }
  return false;
}

// -- bars ---------------------------------------------------------------------

result<void> sanction_rules::on(const command::bar_put& x) {
  TRY(by, member_facts_of(state_, x.channel, x.by));
  TRY(target, member_facts_of(state_, x.channel, x.uid));
  TRY(old, bar_of(state_, x.channel, x.uid));
  if (const auto e = may_bar(x, by, target, old);
      e != errc::none || (!x.barred && !old))
    return refuse(e);
  auto& rows = state_.rows();
  if (!x.barred) {
    rows.drop<keyed::barred_row>(x.channel, x.uid);
    rows.drop<keyed::back_end_bar_row>(x.channel, x.uid);
  } else {
    TRY((table_rules{state_, head_, res_}.on(
      keyed::put_row(keyed::barred_row{x.channel, x.uid}))));
    if (res_.error != errc::none)
      return {};
    if (x.by.empty() || (old && old->by_back_end))
      rows.put(keyed::back_end_bar_row{x.channel, x.uid});
  }
  rows.drop<keyed::kept_bar_row>(x.channel, erasure_key(x.uid));
  res_.changed = 1;
  return {};
}

// -- erasures -----------------------------------------------------------------

/// A repeat finds none of the deleted rows, and so leaves the kept ones alone.
result<void> sanction_rules::on(const command::sanctions_keep& x) {
  TRY(keep_bar(x));
  TRY(keep_exclusion(x));
  auto& rows = state_.rows();
  rows.drop<keyed::barred_row>(x.channel, x.uid);
  rows.drop<keyed::back_end_bar_row>(x.channel, x.uid);
  rows.drop<keyed::removed_member_row>(x.channel, x.uid);
  rows.drop<keyed::membership_row>(x.channel, x.uid);
  rows.drop<keyed::own_move_row>(x.channel, x.uid);
  rows.drop<keyed::join_request_row>(x.channel, x.uid);
  res_.changed = 1;
  return {};
}

result<void> sanction_rules::keep_bar(const command::sanctions_keep& x) {
  TRY(bar, bar_of(state_, x.channel, x.uid));
  return bar ? put_kept(keyed::kept_bar_row{x.channel, erasure_key(x.uid),
                                            head_.time, bar->by_back_end})
             : result<void>{};
}

result<bool>
sanction_rules::was_member_at_erasure(const command::sanctions_keep& x) {
  TRY(facts, member_facts_of(state_, x.channel, x.uid));
  TRY(all,
      state_.rows().list(rows_with<keyed::membership_row>(x.channel, x.uid)));
  return facts.subscribed || facts.observer
         || (!all.empty() && all.back().left_at_ms >= x.before);
}

result<void> sanction_rules::keep_exclusion(const command::sanctions_keep& x) {
  using keyed::kept_exclusion_row;
  auto& rows = state_.rows();
  const auto hash = erasure_key(x.uid);
  TRY(was_member, was_member_at_erasure(x));
  if (was_member) { // An addition has ended what an earlier erasure has kept.
    rows.drop<keyed::kept_removal_row>(x.channel, hash);
    rows.drop<kept_exclusion_row>(x.channel, hash);
    return {};
  }
  TRY(named, rows.has<keyed::removed_member_row>(x.channel, x.uid));
  TRY(unnamed, has_unnamed_removal(state_, x.channel, x.uid));
  // The erasure succeeds even if the group has too many of these rows.
  command::applied kept;
  if (named) {
    TRY((table_rules{state_, head_, kept}.on(
      keyed::put_row(keyed::kept_removal_row{x.channel, hash}))));
    if (kept.error == errc::none)
      return {};
  }
  if (named || unnamed)
    return put_kept(kept_exclusion_row{x.channel, hash, head_.time});
  TRY(request, rows.find<keyed::join_request_row>(x.channel, x.uid));
  return request && request->declined && !request->has_expired(head_.time)
           ? put_kept(kept_exclusion_row{x.channel, hash, request->time, true})
           : result<void>{};
}

template <class Row>
result<void> sanction_rules::put_kept(const Row& x) {
  TRY(all, state_.rows().list(rows_with<Row>(x.channel)));
  std::erase_if(all,
                [&x](const Row& one) { return one.user_hash == x.user_hash; });
  if (all.size() >= Row::declared.rows_per_owner_max)
    state_.rows().drop<Row>(
      x.channel, std::ranges::min_element(all, {}, &Row::time)->user_hash);
  state_.rows().put(x);
  return {};
}

// -- outside the commands -----------------------------------------------------

result<void> begin_noted_leaves(state& in, const record::head& head,
                                feature_level before) {
  if (before < fourth_feature_level || before >= eleventh_feature_level
      || in.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(any, in.rows().has<keyed::membership_row>());
  if (any)
    put_control(in.rows(), noted_leaves_name, std::to_string(head.time));
  return {};
}

result<void> note_lifted_ban(state& in, const channel_key& user) {
  using keyed::lifted_bans_row;
  if (in.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(old, in.rows().find<lifted_bans_row>(user));
  in.rows().put(
    lifted_bans_row{user, old.value_or(lifted_bans_row{}).count + 1});
  return {};
}

} // namespace jindou::storage
