#include "storage/chat/groups/rules/membership_periods.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "messages/chat/invites/invite_tables.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

namespace jindou::storage {

namespace {

using keyed::acknowledged_row;
using keyed::membership_row;

bool keeps_commands_for_subscribers(const channel_key& x) {
  return !has_two_ends(x) && !is_command_channel(x.id)
         && x.type != channel_type::live && x.type != channel_type::data;
}

} // namespace

membership_periods::membership_periods(state& in, const channel& of,
                                       command::list list, std::uint64_t time)
    : rows_(in.rows()),
      of_(of),
      time_(time),
      has_own_moves_(in.mark().feature_level >= tenth_feature_level),
      on_(list == command::list::subscriber
          && in.mark().feature_level >= fourth_feature_level
          && keeps_commands_for_subscribers(of.row.key)) {
  // nop
}

result<void> membership_periods::begin(const command::members_add& by,
                                       const std::string& uid) {
  const auto& key = of_.row.key;
  if (on_ && !has_rows_) {
    TRY(any, rows_.has<membership_row>(key));
    has_rows_ = any;
  }
  if (!has_rows_.value_or(false))
    return {};
  TRY(all, rows_.list(rows_with<membership_row>(key, uid)));
  if (all.empty() || !all.back().has_ended())
    return {};
  if (auto& last = all.back();
      by.reset_id != 0 && last.reset_id == by.reset_id) {
    last.to_version = last.left_at_ms = last.reset_id = 0;
    if (last.from_version == 0)
      rows_.drop<membership_row>(key, uid);
    else
      rows_.put(last);
    return {};
  }
  // The rule for a user who joins puts this row again.
  if (has_own_moves_)
    rows_.drop<keyed::own_move_row>(key, uid);
  if (all.size() >= membership_row::kept_max)
    rows_.drop<membership_row>(key, uid, all.front().from_version);
  rows_.put(membership_row{key, uid, of_.row.list_version + 1, 0, time_});
  return {};
}

/// `key` selects the rows of all who are `leaving`, so that a long list needs
/// only two scans.
result<void>
membership_periods::end_listed(std::span<const list_member> leaving,
                               std::uint64_t reset_id, const auto&... key) {
  using keyed::join_row;
  TRY(current, rows_.list(rows_with<membership_row>(key...)));
  std::erase_if(current, [](const auto& x) { return x.has_ended(); });
  TRY(joins, rows_.list(rows_with<join_row>(key...)));
  for (const auto& x : leaving) {
    membership_row row{of_.row.key, x.uid, 0, 0, x.since};
    if (auto i = std::ranges::lower_bound(joins, x.uid, {}, &join_row::uid);
        i != joins.end() && i->uid == x.uid)
      row.joined_at_ms = i->joined_at_ms;
    if (auto i
        = std::ranges::lower_bound(current, x.uid, {}, &membership_row::uid);
        i != current.end() && i->uid == x.uid)
      row = *i;
    row.to_version = of_.row.list_version + 1;
    row.left_at_ms = time_;
    row.reset_id = reset_id;
    rows_.put(row);
  }
  return {};
}

result<void> membership_periods::end(const list_member& x) {
  return on_ ? end_listed({&x, 1}, 0, of_.row.key, x.uid) : result<void>{};
}

result<void> membership_periods::end_all(std::span<const std::string> staying,
                                         std::uint64_t reset_id) {
  if (!on_)
    return {};
  TRY(leaving, members_after(rows_, of_.row.chan_no, command::list::subscriber,
                             "", SIZE_MAX));
  const std::set<std::string_view> stays{staying.begin(), staying.end()};
  std::erase_if(leaving, [&](const auto& x) { return stays.contains(x.uid); });
  return leaving.empty() ? result<void>{}
                         : end_listed(leaving, reset_id, of_.row.key);
}

result<message_seq> acknowledge_commands(state& in,
                                         const command::conversation_read& x,
                                         message_seq read_to) {
  if (in.mark().feature_level < fourth_feature_level || has_two_ends(x.channel)
      || x.first > x.last)
    return x.first > read_to + 1 ? read_to : message_seq{x.last};
  TRY(all, in.rows().list(rows_with<acknowledged_row>(x.uid, x.channel)));
  const auto has_gap = x.first > read_to + 1;
  acknowledged_row run{x.uid, x.channel, has_gap ? x.first : 0, x.last};
  auto others = all.size();
  for (const auto& old : all) {
    if (old.first_seq > run.last_seq + 1 || old.last_seq + 1 < run.first_seq)
      continue;
    run.first_seq = std::min(run.first_seq, old.first_seq);
    run.last_seq = std::max(run.last_seq, old.last_seq);
    in.rows().drop<acknowledged_row>(x.uid, x.channel, old.first_seq);
    --others;
  }
  if (run.first_seq <= read_to + 1)
    return run.last_seq;
  // Beyond the limit, /message/sync returns these commands once more.
  if (others < acknowledged_row::kept_max)
    in.rows().put(run);
  return read_to;
}

} // namespace jindou::storage
