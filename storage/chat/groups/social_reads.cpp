#include "storage/chat/groups/social_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/group_labels_row.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/state/reads/state_views.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

namespace jindou::storage {

namespace {

/// Adds the facts that only a group has.
result<member_facts> with_group_facts(state& in, const channel_key& group,
                                      std::string_view uid, member_facts x) {
  if (group.type != channel_type::group)
    return x;
  TRY(marked, in.rows().has<keyed::user_group_row>(group));
  x.user_group = marked;
  if (!x.subscribed && !x.observer && !uid.empty()) {
    TRY(bar, bar_of(in, group, uid));
    x.barred = bar.has_value();
  }
  if (is_command_channel(group.id)
      || in.mark().feature_level < sixth_feature_level)
    return x;
  TRY(row, in.rows().find<keyed::group_rules_row>(group));
  if (row)
    x.rules = row->rules;
  x.takes_roles = !x.user_group;
  TRY(slow, slow_seconds_of(in.rows(), group, x.flags));
  x.slow_seconds = slow;
  if (!x.denied)
    return x;
  TRY(by_back_end, is_silenced_by_back_end(in, group, uid, x.user_group));
  x.denied_by_back_end = by_back_end;
  return x;
}

/// An empty list needs no lookup.
result<bool> is_on_list(state& in, const channel_row& of, command::list which,
                        std::string_view uid) {
  if (of.counts[static_cast<std::size_t>(which)] == 0)
    return false;
  return in.rows().has<member_row>(of.chan_no, which, uid);
}

/// The part of `member_facts` that a SEND reads.
result<person_view> lists_and_role(state& in, const channel_row& of,
                                   std::string_view uid) {
  using command::list;
  const auto denied = is_on_list(in, of, list::deny, uid);
  const auto allowed = is_on_list(in, of, list::allow, uid);
  TRY(denied); // after both reads, to find all missing pages
  TRY(allowed);
  person_view res{*denied, *allowed,
                  of.counts[static_cast<std::size_t>(list::allow)] != 0};
  res.allows_strangers
    = (of.flags & command::channel_flags::allow_stranger) != 0;
  if (of.key.type != channel_type::group)
    return res;
  TRY(role, in.rows().find<keyed::role_row>(of.key, uid));
  res.role = role.value_or(keyed::role_row{}).role;
  return res;
}

} // namespace

result<bool> has_roles(state& in, const channel_key& channel) {
  if (channel.type != channel_type::group)
    return false;
  TRY(by_user, in.rows().has<keyed::user_group_row>(channel));
  if (by_user || in.mark().feature_level < sixth_feature_level)
    return by_user;
  return in.rows().has<keyed::group_rules_row>(channel);
}

result<std::uint32_t> slow_seconds_of(keyed_tables& in,
                                      const channel_key& group,
                                      std::uint32_t flags) {
  if ((flags & command::channel_flags::slowed) == 0)
    return 0U;
  TRY(row, in.find<keyed::slow_mode_row>(group));
  return row.value_or(keyed::slow_mode_row{}).seconds;
}

result<member_facts> member_facts_of(state& in, const channel_key& channel,
                                     std::string_view uid) {
  using command::list;
  TRY(found, in.channels().find(channel.type, channel.id));
  if (found == nullptr)
    return member_facts{};
  const auto& row = found->row;
  TRY(place, place_of_reader(in, row, uid));
  TRY(lists, lists_and_role(in, row, uid));
  TRY(erased, last_erasure_of(in, row));
  return with_group_facts(
    in, channel, uid,
    {.flags = row.flags,
     .member_count = row.counts[static_cast<std::size_t>(list::subscriber)],
     .subscribed = place.subscribed,
     .role = lists.role,
     .denied = lists.denied,
     .denied_count = row.counts[static_cast<std::size_t>(list::deny)],
     .observer = place.observer,
     .generation = erased.generation,
     .allowed = lists.allowed,
     .allows_some = lists.allows_some});
}

result<person_view> view_of(const fetch_person& what, state& of) {
  TRY(found, of.channels().find(what.type, what.owner));
  if (found == nullptr)
    return person_view{};
  return lists_and_role(of, found->row, what.sender);
}

result<std::string> labels_of(keyed_tables& in, const channel_key& group) {
  TRY(row, in.find<keyed::group_labels_row>(group));
  return row ? std::move(row->labels) : std::string{};
}

result<void> add_never_seen(state& in, std::string_view uid, user_view& to) {
  if (in.mark().feature_level < fourth_feature_level)
    return {};
  TRY(seen, in.rows().has<keyed::last_seen_row>(uid));
  to.never_seen = !seen;
  return {};
}

namespace {

/// Returns the joins as the members have seen them. After a reset of the list,
/// only these rows have the times.
result<std::vector<keyed::join_row>> visible_joins_of(state& in,
                                                      const channel_key& of) {
  using keyed::join_row;
  auto res = in.rows().list(rows_with<join_row>(of));
  if (!res || in.mark().feature_level < eighth_feature_level)
    return res;
  TRY(promotions, in.rows().list(rows_with<keyed::promotion_row>(of)));
  for (const auto& x : promotions)
    if (auto i = std::ranges::lower_bound(*res, x.uid, {}, &join_row::uid);
        i != res->end() && i->uid == x.uid)
      i->joined_at_ms = std::max(i->joined_at_ms, x.joined_at_ms);
  return res;
}

} // namespace

result<std::vector<successor_candidate>> successors_of(state& in,
                                                       const channel_key& group,
                                                       chan_t chan_no,
                                                       std::size_t limit) {
  using keyed::join_row;
  using keyed::role_row;
  auto& rows = in.rows();
  TRY(joins, visible_joins_of(in, group));
  TRY(roles, rows.list(rows_with<role_row>(group)));
  TRY(denied, uids_on_list(rows, chan_no, command::list::deny));
  const auto by_rank = in.mark().feature_level >= fourth_feature_level;
  // Denied, has no role, the time of the join, and the uid.
  std::set<std::tuple<bool, bool, std::uint64_t, std::string>> first;
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<member_row>(values);
    if (auto i = std::ranges::lower_bound(joins, x.uid, {}, &join_row::uid);
        i != joins.end() && i->uid == x.uid)
      x.since = i->joined_at_ms;
    first.emplace(
      by_rank && std::ranges::binary_search(denied, x.uid),
      by_rank && !std::ranges::binary_search(roles, x.uid, {}, &role_row::uid),
      x.since, x.uid);
    if (first.size() > limit)
      first.erase(std::prev(first.end()));
    return true;
  };
  const auto members
    = rows_with<member_row>(chan_no, command::list::subscriber);
  TRY(rows.scan(members, add));
  std::vector<successor_candidate> res;
  res.reserve(first.size());
  for (const auto& x : first)
    res.push_back({std::get<std::string>(x), std::get<0>(x)});
  return res;
}

result<std::vector<successor_candidate>> view_of(const fetch_successors& what,
                                                 state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  TRY(facts, member_facts_of(of, what.channel, {}));
  if (found == nullptr || of.mark().feature_level < fourth_feature_level
      || !facts.has(keyed::group_rule::succession))
    return std::vector<successor_candidate>{};
  return successors_of(of, what.channel, found->row.chan_no,
                       fetch_successors::members_max);
}

result<void> add_last_claims(state& in, const channel_key& user,
                             user_view& to) {
  TRY(found, in.rows().find<keyed::profile_row>(user));
  if (found) {
    to.shows_claimed_name = found->name == found->claimed_name;
    to.claimed_name = std::move(found->claimed_name);
    to.claimed_logo = std::move(found->claimed_logo);
    to.claimed_at_s = found->claimed_at_s;
  }
  return {};
}

result<member_facts> view_of(const fetch_member_facts& what, state& of) {
  return member_facts_of(of, what.channel, what.uid);
}

result<channel_event_page> view_of(const fetch_channel_events& what,
                                   state& of) {
  using keyed::channel_event_row;
  // A page ends with the event that passes this many rows, after about 1 ms.
  constexpr std::size_t rows_max = 1'000;
  channel_event_page res;
  res.passed = res.latest = last_change_of(of.mark().applied);
  std::size_t rows = 0;
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<channel_event_row>(values);
    auto uid = std::exchange(x.uid, {});
    if (res.events.empty() || res.events.back().head.event != x.event) {
      if (res.events.size() == what.limit || rows >= rows_max) {
        res.passed = x.event - 1;
        return false;
      }
      res.events.push_back({std::move(x)});
    }
    if (!uid.empty())
      res.events.back().uids.push_back(std::move(uid));
    ++rows;
    return true;
  };
  const auto range
    = rows_with<channel_event_row>().from(what.after + 1, std::string_view{});
  TRY(of.rows().scan(range, add));
  return res;
}

} // namespace jindou::storage
