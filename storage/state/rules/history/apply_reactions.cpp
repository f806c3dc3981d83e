#include "storage/state/rules/history/apply_reactions.hpp"

#include "messages/reactions/mentions.hpp"
#include "messages/users/read_rule.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/reads/mark_reads.hpp"
#include "storage/state/reads/reaction_reads.hpp"

#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

void drop_reaction(keyed_tables& rows, const keyed::reaction_row& x) {
  rows.drop<keyed::reaction_row>(x.channel, x.seq, x.removed, x.uid);
  rows.drop<keyed::reaction_feed_row>(x.channel, x.number);
}

/// Lists the rows of a range that belong to the messages up to `last`.
template <class Row>
result<std::vector<Row>> rows_up_to(keyed_tables& in, const row_range& range,
                                    message_seq last) {
  std::vector<Row> res;
  auto done = in.scan(range, [&res, last](row_values& values) {
    auto x = keyed::take_row<Row>(values);
    if (x.seq > last)
      return false;
    res.push_back(std::move(x));
    return true;
  });
  if (!done)
    return done.error();
  return res;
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
  const auto all = rows_up_to<mentioned_user_row>(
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
  const auto all = rows_up_to<reaction_row>(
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

/// A deleted message is marked like an expired one.
result<bool> reaction_rules::has_message(const command::reaction_put& x) {
  auto found = state_.channels().find(x.channel.type, x.channel.id);
  if (!found)
    return found.error();
  auto* in = *found;
  if (in == nullptr || x.seq <= in->row.hidden_to || x.seq > in->head.last_seq)
    return false;
  auto gone = expired_seqs{state_.rows(), in->row}.contains(x.seq);
  return gone ? result<bool>{!*gone} : gone;
}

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
  marks_.reactions(x.channel);
  return {};
}

result<void> reaction_rules::on(const command::reaction_put& x) {
  if (x.uid.empty() || x.emoji.size() > reaction::emoji_bytes_max)
    return refuse(errc::invalid_argument);
  const auto exists = has_message(x);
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

result<void> drop_reactions_and_mentions(state& in, const channel_key& channel,
                                         message_seq first, message_seq last) {
  const auto row = reaction_state_of(in, channel);
  if (!row)
    return row.error();
  if (row->number != 0)
    if (auto done = drop_reactions(in.rows(), channel, first, last); !done)
      return done;
  return row->last_mention >= first
           ? drop_mentions(in.rows(), channel, first, last)
           : result<void>{};
}

result<void> drop_reactions_and_mentions(state& in,
                                         const channel_key& channel) {
  auto& rows = in.rows();
  const auto has_any = rows.has<keyed::reaction_state_row>(channel);
  if (!has_any)
    return has_any.error();
  if (*has_any) {
    rows.drop<keyed::reaction_row>(channel);
    rows.drop<keyed::reaction_feed_row>(channel);
    rows.drop<keyed::reaction_count_row>(channel);
    rows.drop<keyed::mention_row>(channel);
    rows.drop<keyed::mentioned_user_row>(channel);
  }
  return {};
}

} // namespace jindou::storage
