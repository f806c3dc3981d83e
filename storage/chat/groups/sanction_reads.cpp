#include "storage/chat/groups/sanction_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/commands/group_commands.hpp"
#include "messages/chat/groups/tables/barred_row.hpp"
#include "messages/chat/groups/tables/sanction_tables.hpp"
#include "messages/chat/history/command_tables.hpp"
#include "messages/chat/reports/evidence_tables.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/system/numbers.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

using maybe_sanction = std::optional<policy::imposed_sanction>;

bool has_sanction_tables(const state& in) {
  return in.mark().feature_level >= eleventh_feature_level;
}

/// Few groups have such rows, so most calls need no hash.
template <class Row>
result<std::optional<Row>> kept_row_of(state& in, const channel_key& group,
                                       std::string_view uid) {
  TRY(any, has_sanction_tables(in) ? in.rows().has<Row>(group) : false);
  if (!any)
    return std::optional<Row>{};
  return in.rows().find<Row>(group, erasure_key(uid));
}

/// Below level 10, a user who left got no row. The store does not know when it
/// has reached that level, so the time of level 11 must do.
result<bool> may_have_left_unnoted(state& in, const channel_key& group,
                                   const keyed::membership_row& x) {
  TRY(since, control_value(in.rows(), noted_leaves_name));
  if (!since)
    return result<bool>{false};
  const auto time = parse_number<std::uint64_t>(*since).value_or(0);
  // The entry of a level has the time of the entry before it.
  if (x.left_at_ms > time || x.reset_id != 0)
    return false;
  TRY(facts, member_facts_of(in, group, {}));
  return facts.has(keyed::group_rule::members_leave);
}

bool has_deny_list(const channel_row& x) {
  return x.counts[static_cast<std::size_t>(command::list::deny)] != 0;
}

result<bool> has_bars(state& in, const channel_key& group) {
  if (in.mark().feature_level < tenth_feature_level)
    return false;
  TRY(res, in.rows().has<keyed::barred_row>(group));
  if (res || !has_sanction_tables(in))
    return res;
  return in.rows().has<keyed::kept_bar_row>(group);
}

result<void> add_bar(state& in, const channel_row& group,
                     const std::string& uid, std::vector<sanctioned_user>& to) {
  TRY(found, bar_of(in, group.key, uid));
  if (!found)
    return {};
  TRY(place, place_of_reader(in, group, uid));
  if (!place.subscribed && !place.observer)
    to.push_back({uid, *found});
  return {};
}

result<void> add_silence(state& in, const channel_row& group,
                         const std::string& uid,
                         std::vector<sanctioned_user>& to) {
  TRY(denied,
      in.rows().has<member_row>(group.chan_no, command::list::deny, uid));
  if (!denied)
    return {};
  TRY(facts, member_facts_of(in, group.key, uid));
  to.push_back({uid, {policy::sanction::silence, facts.denied_by_back_end}});
  return {};
}

result<std::vector<std::string>> barred_and_silenced(state& in,
                                                     const channel_row& group) {
  auto bars = in.rows().list(rows_with<keyed::barred_row>(group.key));
  auto denied = members_after(in.rows(), group.chan_no, command::list::deny, "",
                              command::group_silence::silenced_max);
  TRY(bars); // after both reads, to find all missing pages
  TRY(denied);
  std::vector<std::string> res;
  for (auto& x : *bars)
    res.push_back(std::move(x.uid));
  for (auto& x : *denied)
    res.push_back(std::move(x.uid));
  std::ranges::sort(res);
  res.erase(std::ranges::unique(res).begin(), res.end());
  return res;
}

} // namespace

result<maybe_sanction> bar_of(state& in, const channel_key& group,
                              std::string_view uid) {
  constexpr auto bar = policy::sanction::bar;
  TRY(barred, in.rows().has<keyed::barred_row>(group, uid));
  if (barred) {
    TRY(by_back_end, has_sanction_tables(in)
                       ? in.rows().has<keyed::back_end_bar_row>(group, uid)
                       : false);
    return maybe_sanction{{bar, by_back_end}};
  }
  TRY(row, kept_row_of<keyed::kept_bar_row>(in, group, uid));
  return row ? maybe_sanction{{bar, row->by_back_end}} : std::nullopt;
}

/// Only the back end makes an entry of the deny list without `group_silence`.
result<bool> is_silenced_by_back_end(state& in, const channel_key& group,
                                     std::string_view uid, bool is_user_group) {
  if (is_user_group && !has_sanction_tables(in))
    return false;
  auto& rows = in.rows();
  TRY(may_be_users, is_user_group
                      ? rows.has<keyed::silenced_member_row>(group, uid)
                      : rows.has<keyed::silence_by_user_row>(group, uid));
  if (!is_user_group || !may_be_users)
    return !may_be_users;
  return rows.has<keyed::back_end_silence_row>(group, uid);
}

result<bool> has_removal(state& in, const channel_key& group,
                         const std::string& uid) {
  TRY(res, in.rows().has<keyed::removed_member_row>(group, uid));
  if (res || in.mark().feature_level < fifth_feature_level)
    return res;
  return in.rows().has<keyed::kept_removal_row>(group, erasure_key(uid));
}

result<bool> has_unnamed_removal(state& in, const channel_key& group,
                                 const std::string& uid) {
  TRY(all, in.rows().list(rows_with<keyed::membership_row>(group, uid)));
  if (all.empty())
    return false;
  TRY(has_moved, in.rows().has<keyed::own_move_row>(group, uid));
  if (has_moved || !has_sanction_tables(in))
    return !has_moved;
  TRY(has_left, may_have_left_unnoted(in, group, all.back()));
  return !has_left;
}

result<maybe_sanction> exclusion_of(state& in, const channel_key& group,
                                    const std::string& uid, std::uint64_t now) {
  using keyed::join_request_row;
  TRY(named, has_removal(in, group, uid));
  TRY(removed, named ? true : has_unnamed_removal(in, group, uid));
  const auto asked = in.rows().find<join_request_row>(group, uid);
  const auto kept = kept_row_of<keyed::kept_exclusion_row>(in, group, uid);
  TRY(asked); // after both reads, to find all missing pages
  TRY(kept);
  const auto& old = *kept;
  if (removed || (old && !old->declined))
    return maybe_sanction{{policy::sanction::removal}};
  const auto& request = *asked;
  if ((request && request->declined && !request->has_expired(now))
      || (old && old->time + join_request_row::kept_ms > now))
    return maybe_sanction{{policy::sanction::decline}};
  return maybe_sanction{};
}

result<bool> has_sanctions(state& in, const channel_row& of) {
  if (of.key.type != channel_type::group)
    return false;
  return has_deny_list(of) ? true : has_bars(in, of.key);
}

result<std::vector<sanctioned_user>>
sanctions_among(state& in, const channel_key& group,
                std::span<const std::string> uids) {
  std::vector<sanctioned_user> res;
  TRY(found, in.channels().find(group.type, group.id));
  if (found == nullptr || group.type != channel_type::group)
    return res;
  const auto row = found->row;
  TRY(bars, has_bars(in, group));
  for (const auto& uid : uids) {
    if (bars)
      TRY(add_bar(in, row, uid, res));
    if (has_deny_list(row))
      TRY(add_silence(in, row, uid, res));
  }
  return res;
}

result<std::vector<sanctioned_user>> view_of(const fetch_sanctions& what,
                                             state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr || !what.uids.empty())
    return sanctions_among(of, what.channel, what.uids);
  TRY(all, barred_and_silenced(of, found->row));
  return sanctions_among(of, what.channel, all);
}

} // namespace jindou::storage
