#include "storage/state/rules/history/apply_reactions.hpp"

#include "messages/reactions/mentions.hpp"
#include "messages/users/read_rule.hpp"
#include "storage/state/reads/mark_reads.hpp"
#include "storage/state/reads/reaction_reads.hpp"
#include "storage/state/rules/channel_status.hpp"
#include "storage/state/rules/history/message_rows.hpp"

#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

void drop_reaction(keyed_tables& rows, const keyed::reaction_row& x) {
  rows.drop<keyed::reaction_row>(x.channel, x.seq, x.removed, x.uid);
  rows.drop<keyed::reaction_feed_row>(x.channel, x.number);
}

result<void> raise_last_mention(state& in, const channel_key& channel,
                                message_seq seq) {
  auto row = reaction_state_of(in, channel);
  if (!row)
    return row.error();
  if (seq > row->last_mention) {
    row->last_mention = seq;
    in.rows().put(*row);
  }
  return {};
}

result<void> drop_mentions(keyed_tables& rows, const channel_key& channel,
                           message_seq first, message_seq last) {
  using keyed::mention_row;
  using keyed::mentioned_user_row;
  const auto all = rows_up_to(
    rows, rows_with<mentioned_user_row>(channel).from(first, std::string{}),
    last);
  if (!all)
    return all.error();
  for (const auto& x : *all) {
    rows.drop<mention_row>(channel, x.uid, mention_row::rank_of(x.seq));
    rows.drop<mentioned_user_row>(channel, x.seq, x.uid);
  }
  return {};
}

result<void> drop_reactions(keyed_tables& rows, const channel_key& channel,
                            message_seq first, message_seq last) {
  using keyed::reaction_row;
  const auto all = rows_up_to(
    rows, rows_with<reaction_row>(channel).from(first, false, std::string{}),
    last);
  if (!all)
    return all.error();
  message_seq previous = 0;
  for (const auto& x : *all) {
    rows.drop<keyed::reaction_feed_row>(channel, x.number);
    if (std::exchange(previous, x.seq) == x.seq)
      continue;
    rows.drop<reaction_row>(channel, x.seq);
    rows.drop<keyed::reaction_count_row>(channel, x.seq);
  }
  return {};
}

} // namespace

// -- reactions ----------------------------------------------------------------

result<reaction_rules::maybe_reaction>
reaction_rules::find(const channel_key& channel, message_seq seq,
                     const std::string& uid) {
  auto res = state_.rows().find<reaction>(channel, seq, false, uid);
  if (!res || *res)
    return res;
  return state_.rows().find<reaction>(channel, seq, true, uid);
}

/// Adds -1, 0 or 1 to the count of a message. Returns false at the limit.
result<bool> reaction_rules::count(const reaction& of, int more) {
  using keyed::reaction_count_row;
  if (more == 0)
    return true;
  auto found = state_.rows().find<reaction_count_row>(of.channel, of.seq);
  if (!found)
    return found.error();
  auto row = found->value_or(reaction_count_row{of.channel, of.seq});
  if (more > 0 && row.users >= reaction_count_row::users_max)
    return false;
  if (more < 0 && row.users <= 1) {
    state_.rows().drop<reaction_count_row>(of.channel, of.seq);
    return true;
  }
  row.users = more > 0 ? row.users + 1 : row.users - 1;
  state_.rows().put(row);
  return true;
}

/// Stores `x` with the next reaction number.
result<void> reaction_rules::replace(const maybe_reaction& old, reaction x) {
  auto numbers = reaction_state_of(state_, x.channel);
  if (!numbers)
    return numbers.error();
  if (numbers->number >= keyed::reaction_state_row::number_max)
    return refuse(errc::too_large);
  const auto fits
    = count(x, (x.removed ? 0 : 1) - (old && !old->removed ? 1 : 0));
  if (!fits)
    return fits.error();
  if (!*fits)
    return refuse(errc::too_large);
  auto& rows = state_.rows();
  if (old)
    drop_reaction(rows, *old);
  x.number = ++numbers->number;
  x.time = head_.time;
  numbers->position = head_.index;
  rows.put(*numbers);
  rows.put(x);
  rows.put(
    keyed::reaction_feed_row{x.channel, x.number, x.seq, x.removed, x.uid});
  res_.changed = x.number;
  marks_.reactions(x.channel, x.number);
  return {};
}

result<void> reaction_rules::on(const command::reaction_put& x) {
  if (x.uid.empty() || x.emoji.size() > reaction::emoji_bytes_max)
    return refuse(errc::invalid_argument);
  const auto why = x.by_user ? check_not_frozen(state_, x.channel)
                             : result<errc>{errc::none};
  if (!why || *why != errc::none)
    return why ? refuse(*why) : why.error();
  const auto exists = has_message(state_, x.channel, x.seq);
  if (!exists)
    return exists.error();
  if (!*exists)
    return refuse(errc::not_found);
  const auto found = find(x.channel, x.seq, x.uid);
  if (!found)
    return found.error();
  const auto& old = *found;
  if (old ? old->emoji == x.emoji : x.emoji.empty()) {
    res_.duplicate = true;
    res_.changed = old ? old->number : 0;
    return {};
  }
  return replace(
    old, {x.channel, x.seq, x.emoji.empty(), x.uid, x.message_id, x.emoji});
}

result<void> reaction_rules::on(const command::reaction_drop& x) {
  const auto found = find(x.channel, x.seq, x.uid);
  if (!found)
    return found.error();
  const auto& old = *found;
  if (!old)
    return {};
  drop_reaction(state_.rows(), *old);
  res_.changed = 1;
  if (auto done = count(*old, old->removed ? 0 : -1); !done)
    return done.error();
  // A new row of a chat of two users would name the erased one.
  if (has_two_ends(x.channel) || x.uid.empty())
    return {};
  // A device that was away can also show a reaction that is removed by now.
  const auto earlier = find(x.channel, x.seq, {});
  if (!earlier)
    return earlier.error();
  auto done = replace(*earlier, {x.channel, x.seq, true, {}, old->message_id});
  // The erasure succeeds even if no reaction number is left.
  res_.error = errc::none;
  res_.changed = 1;
  return done;
}

// -- mentions -----------------------------------------------------------------

result<void> add_mentions(state& in, channel& of, message_seq seq,
                          const command::append_message& x) {
  using keyed::mention_row;
  const auto& key = of.row.key;
  auto has_rows = false;
  for (const auto name : split_mentions(x.mentions)) {
    const std::string uid{name};
    const auto counts = uid.empty() ? true : is_reader(in, key, &of, uid);
    if (!counts)
      return counts.error();
    if (!*counts)
      continue;
    in.rows().put(
      mention_row{key, uid, mention_row::rank_of(seq), seq, x.message_id});
    in.rows().put(keyed::mentioned_user_row{key, seq, uid});
    has_rows = true;
  }
  return has_rows ? raise_last_mention(in, key, seq) : result<void>{};
}

result<void> replace_mentions(state& in, channel& of, message_seq seq,
                              const command::append_message& x) {
  auto done = drop_mentions(in.rows(), of.row.key, seq, seq);
  return done ? add_mentions(in, of, seq, x) : done;
}

// -- the end of messages ------------------------------------------------------

// A channel without a `reaction_state_row` has none of these rows. That row
// stays, so the reaction numbers continue after a purge.

result<void> drop_message_rows(table_tag<keyed::reaction_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto& channel = x.of.row.key;
  const auto now = rows.find<keyed::reaction_state_row>(channel);
  if (!now || !*now)
    return now ? result<void>{} : now.error();
  if (x.stage != message_stage::purge)
    return (*now)->number != 0 ? drop_reactions(rows, channel, x.first, x.last)
                               : result<void>{};
  rows.drop<keyed::reaction_row>(channel);
  rows.drop<keyed::reaction_feed_row>(channel);
  rows.drop<keyed::reaction_count_row>(channel);
  return {};
}

result<void> drop_message_rows(table_tag<keyed::mentioned_user_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto& channel = x.of.row.key;
  const auto now = rows.find<keyed::reaction_state_row>(channel);
  if (!now || !*now)
    return now ? result<void>{} : now.error();
  if (x.stage != message_stage::purge)
    return (*now)->last_mention >= x.first
             ? drop_mentions(rows, channel, x.first, x.last)
             : result<void>{};
  rows.drop<keyed::mention_row>(channel);
  rows.drop<keyed::mentioned_user_row>(channel);
  return {};
}

} // namespace jindou::storage
