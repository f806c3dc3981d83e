#include "storage/chat/reactions/apply_reactions.hpp"

#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/reactions/reaction_tally.hpp"

#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

void drop_reaction(keyed_tables& rows, const keyed::reaction_row& x) {
  rows.drop<keyed::reaction_row>(x.channel, x.seq, x.removed, x.uid);
  rows.drop<keyed::reaction_feed_row>(x.channel, x.number);
}

void put_reaction(keyed_tables& rows, const keyed::reaction_row& x) {
  rows.put(x);
  rows.put(
    keyed::reaction_feed_row{x.channel, x.number, x.seq, x.removed, x.uid});
}

result<void> drop_reactions_of(state& in, const channel_key& channel,
                               message_seq seq) {
  using keyed::reaction_row;
  auto& rows = in.rows();
  TRY(tallied, reaction_tally{in, channel, seq}.is_tallied());
  TRY(in_feed, tallied ? rows.list(rows_with<reaction_row>(channel, seq, true))
                       : rows.list(rows_with<reaction_row>(channel, seq)));
  for (const auto& x : in_feed)
    rows.drop<keyed::reaction_feed_row>(channel, x.number);
  rows.drop<reaction_row>(channel, seq);
  rows.drop<keyed::reaction_count_row>(channel, seq);
  return {};
}

result<void> drop_reactions(state& in, const channel_key& channel,
                            message_seq first, message_seq last) {
  for (auto seq = first; seq <= last; ++seq) {
    TRY(next, in.rows().list(rows_with<keyed::reaction_row>(channel).from(
                               seq, false, std::string{}),
                             1));
    if (next.empty() || next.front().seq > last)
      return {};
    seq = next.front().seq;
    TRY(drop_reactions_of(in, channel, seq));
  }
  return {};
}

} // namespace

result<errc> objection_to_feedback(state& in, const channel_key& channel,
                                   message_seq seq, bool by_user) {
  auto why = by_user ? check_not_frozen(in, channel) : result<errc>{errc::none};
  if (!why || *why != errc::none)
    return why;
  TRY(exists, has_message(in, channel, seq));
  return exists ? errc::none : errc::not_found;
}

result<std::uint32_t> take_reaction_number(state& in, raft::log_index index,
                                           const channel_key& channel) {
  TRY(row, reaction_state_of(in, channel));
  if (row.number >= keyed::reaction_state_row::number_max)
    return 0U;
  ++row.number;
  row.position = index;
  in.rows().put(row);
  change_marks{in, index}.reactions(channel, row.number);
  return row.number;
}

// -- reactions ----------------------------------------------------------------

result<reaction_rules::maybe_reaction>
reaction_rules::find(const channel_key& channel, message_seq seq,
                     const std::string& uid) {
  auto res = state_.rows().find<reaction>(channel, seq, false, uid);
  if (!res || *res)
    return res;
  return state_.rows().find<reaction>(channel, seq, true, uid);
}

result<std::uint32_t> reaction_rules::users_of(const reaction& x) {
  using keyed::reaction_count_row;
  TRY(row, state_.rows().find<reaction_count_row>(x.channel, x.seq));
  return row.value_or(reaction_count_row{}).users;
}

/// Adds -1, 0 or 1 to the users of the message of `x`.
result<void> reaction_rules::count(const reaction& x, int more) {
  using keyed::reaction_count_row;
  if (more == 0)
    return {};
  TRY(users, users_of(x));
  if (more < 0 && users <= 1)
    state_.rows().drop<reaction_count_row>(x.channel, x.seq);
  else
    state_.rows().put(
      reaction_count_row{x.channel, x.seq, more > 0 ? users + 1 : users - 1});
  return {};
}

/// Replaces the row that says "read this message again". `change` has its time
/// and its number.
result<void> reaction_rules::note_without_user(const reaction& change) {
  TRY(earlier, find(change.channel, change.seq, {}));
  if (earlier)
    drop_reaction(state_.rows(), *earlier);
  put_reaction(state_.rows(), {.channel = change.channel,
                               .seq = change.seq,
                               .removed = true,
                               .message_id = change.message_id,
                               .number = change.number,
                               .time = change.time});
  return {};
}

/// Stores the change `x` of a message that is tallied, or must become so.
result<void> reaction_rules::tally(const maybe_reaction& old, const reaction& x,
                                   bool is_tallied) {
  reaction_tally totals{state_, x.channel, x.seq};
  if (!x.removed)
    state_.rows().put(x);
  if (!is_tallied) {
    TRY(totals.begin());
    return note_without_user(x);
  }
  if (!x.removed)
    TRY(totals.add(x.emoji, 1));
  if (old && !old->removed)
    TRY(totals.add(old->emoji, -1));
  return note_without_user(x);
}

/// Stores `x` with the next reaction number.
result<void> reaction_rules::replace(const maybe_reaction& old, reaction x) {
  const reaction_tally totals{state_, x.channel, x.seq};
  const auto more
    = static_cast<int>(!x.removed) - static_cast<int>(old && !old->removed);
  TRY(users, users_of(x));
  TRY(tallied, totals.is_tallied());
  const auto overflows
    = more > 0 && users >= keyed::reaction_count_row::listed_max;
  if (overflows && !totals.is_possible())
    return refuse(errc::too_large);
  TRY(number, take_reaction_number(state_, head_.index, x.channel));
  if (number == 0)
    return refuse(errc::too_large);
  TRY(count(x, more));
  if (old)
    drop_reaction(state_.rows(), *old);
  x.number = res_.changed = number;
  x.time = head_.time;
  if (tallied || overflows)
    return tally(old, x, tallied);
  put_reaction(state_.rows(), x);
  return {};
}

result<void> reaction_rules::on(const command::reaction_put& x) {
  if (x.uid.empty() || x.emoji.size() > reaction::emoji_bytes_max)
    return refuse(errc::invalid_argument);
  REFUSE_IF(objection_to_feedback(state_, x.channel, x.seq, x.by_user));
  TRY(old, find(x.channel, x.seq, x.uid));
  if (old ? old->emoji == x.emoji : x.emoji.empty()) {
    res_.duplicate = true;
    res_.changed = old ? old->number : 0;
    return {};
  }
  return replace(
    old, {x.channel, x.seq, x.emoji.empty(), x.uid, x.message_id, x.emoji});
}

/// Deletes `x`, and corrects the counts.
result<void> reaction_rules::remove(const reaction& x) {
  drop_reaction(state_.rows(), x);
  if (x.removed)
    return {};
  reaction_tally totals{state_, x.channel, x.seq};
  TRY(tallied, totals.is_tallied());
  if (tallied)
    TRY(totals.add(x.emoji, -1));
  return count(x, -1);
}

result<void> reaction_rules::on(const command::reaction_drop& x) {
  TRY(old, find(x.channel, x.seq, x.uid));
  if (!old)
    return {};
  res_.changed = 1;
  TRY(remove(*old));
  // A new row of a chat of two users would name the erased one.
  if (has_two_ends(x.channel) || x.uid.empty())
    return {};
  // The erasure succeeds even if no reaction number is left.
  TRY(number, take_reaction_number(state_, head_.index, x.channel));
  if (number == 0)
    return {};
  old->number = number;
  old->time = head_.time;
  // A device that was away can also show a reaction that is removed by now.
  return note_without_user(*old);
}

// -- the end of messages ------------------------------------------------------

// A channel without a `reaction_state_row` has none of these rows. That row
// stays, so the reaction numbers continue after a purge.

result<void> drop_message_rows(table_tag<keyed::reaction_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto& channel = x.of.row.key;
  TRY(now, rows.find<keyed::reaction_state_row>(channel));
  if (!now)
    return {};
  if (x.stage != message_stage::purge)
    return now->number != 0 ? drop_reactions(x.in, channel, x.first, x.last)
                            : result<void>{};
  rows.drop<keyed::reaction_row>(channel);
  rows.drop<keyed::reaction_feed_row>(channel);
  rows.drop<keyed::reaction_count_row>(channel);
  return {};
}

} // namespace jindou::storage
