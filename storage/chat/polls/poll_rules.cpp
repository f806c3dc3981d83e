#include "storage/chat/polls/poll_rules.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/reactions/apply_reactions.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::poll_list_row;
using keyed::poll_row;
using keyed::vote_row;

/// The position 0 means that the poll is in no list.
poll_list_row place_of_poll(const poll_row& x) {
  const auto closed = x.close_event != 0;
  return {closed, closed ? x.close_event : x.terms.closes_at, x.channel, x.seq};
}

void list_poll(keyed_tables& rows, const poll_row& x) {
  if (const auto place = place_of_poll(x); place.position != 0)
    rows.put(place);
}

void unlist_poll(keyed_tables& rows, const poll_row& x) {
  if (const auto place = place_of_poll(x); place.position != 0)
    rows.drop<poll_list_row>(place.closed, place.position, x.channel, x.seq);
}

} // namespace

/// If the channel has no reaction number left, the feed misses the change.
result<void> poll_rules::store(poll_row x) {
  auto& rows = state_.rows();
  TRY(number, take_reaction_number(state_, head_.index, x.channel));
  if (number != 0) {
    rows.drop<keyed::reaction_feed_row>(x.channel, x.number);
    x.number = number;
    rows.put(keyed::reaction_feed_row{x.channel, x.number, x.seq});
  }
  rows.put(x);
  res_.changed = 1;
  return {};
}

result<void> poll_rules::on(const command::vote_put& x) {
  REFUSE_IF(objection_to_feedback(state_, x.channel, x.seq, x.by_user));
  auto& rows = state_.rows();
  TRY(poll, rows.find<poll_row>(x.channel, x.seq));
  if (!poll)
    return refuse(errc::not_found);
  if (x.uid.empty() || !offers(poll->terms, x.choice))
    return refuse(errc::invalid_argument);
  TRY(old, rows.find<vote_row>(x.channel, x.seq, x.uid));
  const auto before = old.value_or(vote_row{}).own_choice();
  // The retry of a vote succeeds also after the close.
  res_.duplicate = before == x.choice;
  if (res_.duplicate)
    return {};
  if (!takes_votes(*poll, head_.time))
    return refuse(errc::version_conflict);
  vote_row vote{x.channel, x.seq, x.uid};
  (poll->terms.anonymous ? vote.secret_choice : vote.choice) = x.choice;
  if (x.choice != 0)
    rows.put(vote);
  else
    rows.drop<vote_row>(x.channel, x.seq, x.uid);
  move_vote(*poll, before, x.choice);
  return store(*std::move(poll));
}

/// A hidden poll closes too, because only that takes it off its list.
result<void> poll_rules::on(const command::poll_close& x) {
  REFUSE_IF(x.by_user ? check_not_frozen(state_, x.channel)
                      : result<errc>{errc::none});
  TRY(poll, state_.rows().find<poll_row>(x.channel, x.seq));
  if (!poll)
    return refuse(errc::not_found);
  res_.duplicate = poll->close_event != 0;
  if (res_.duplicate)
    return {};
  unlist_poll(state_.rows(), *poll);
  poll->close_event = change_number_of(head_.index, 0);
  poll->closed_at = head_.time;
  list_poll(state_.rows(), *poll);
  return store(*std::move(poll));
}

result<void> poll_rules::on_erased(row_values vote) {
  const auto x = keyed::take_row<vote_row>(vote);
  // The whole chat of two users goes, and a new row would name the erased one.
  if (has_two_ends(x.channel))
    return {};
  TRY(poll, state_.rows().find<poll_row>(x.channel, x.seq));
  if (!poll)
    return {};
  // A change of the result would reveal the erased vote.
  if (state_.mark().feature_level >= eleventh_feature_level
      && !takes_votes(*poll, head_.time))
    return {};
  move_vote(*poll, x.own_choice(), 0);
  return store(*std::move(poll));
}

void add_poll(state& in, const channel& of, const command::append_message& x) {
  const auto terms = in.mark().feature_level >= tenth_feature_level
                       ? poll_terms_of(x)
                       : std::nullopt;
  if (!terms || is_command_channel(of.row.key.id))
    return;
  const poll_row poll{of.row.key, of.head.last_seq, x.message_id, *terms};
  in.rows().put(poll);
  list_poll(in.rows(), poll);
}

result<void> drop_message_rows(table_tag<poll_row>, const leaving_messages& x) {
  auto& rows = x.in.rows();
  TRY(all, rows_up_to(rows, rows_with<poll_row>(x.of.row.key).from(x.first),
                      x.last));
  for (const auto& poll : all) {
    unlist_poll(rows, poll);
    rows.drop<keyed::reaction_feed_row>(poll.channel, poll.number);
    rows.drop<poll_row>(poll.channel, poll.seq);
  }
  return {};
}

result<listed_polls> view_of(const fetch_polls& what, state& of) {
  listed_polls res{.applied = of.mark().applied};
  if (of.mark().feature_level < tenth_feature_level)
    return res;
  const auto limit = std::min(what.limit, fetch_polls::polls_max);
  TRY(places,
      of.rows().list(rows_with<poll_list_row>(what.closed)
                       .from(what.after + 1, channel_key{}, message_seq{0}),
                     limit));
  for (const auto& x : places) {
    // The erasure of a chat deletes the two rows one after the other.
    TRY(found, of.rows().find<poll_row>(x.channel, x.seq));
    if (found)
      res.polls.push_back(*std::move(found));
    res.full_at = places.size() == limit ? x.position : 0;
  }
  return res;
}

} // namespace jindou::storage
