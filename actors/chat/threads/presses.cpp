#include "actors/chat/threads/presses.hpp"

#include "actors/chat/history/message_search.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/policy/access_queries.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

using keyed::first_press_row;
using keyed::press_row;
using maybe_press = std::optional<checked_press>;

/// Only an edit that ends the presses needs another attempt.
constexpr int press_attempts_max = 3;

/// In the order of `press_verdict`.
constexpr auto press_cause_texts = std::to_array<std::string_view>({
  "No valid press came before it.",
  "Another valid press came first.",
  "The user joined after the card, and could not see it.",
  "Its payload is not ordinary JSON.",
  "The card had no such button.",
  "The user saw another version of the card.",
  "The press names no version, and the card has changed before it.",
  "No user has sent it.",
  "The message that it answers is gone.",
  "The card names other users in pressable_by.",
});

/// Returns the first press of each of the card's buttons by `uid`. Below level
/// 8, the empty uid stands for all users.
waiting<result<std::vector<first_press_row>>>
read_first_presses(node_call& call, const keyed::card_row& of, std::string uid,
                   const card_state& card) {
  std::vector<fetch_rows> queries;
  queries.reserve(card.buttons.size());
  for (const auto& x : card.buttons)
    queries.push_back(keyed::query_rows(
      keyed::row_with<first_press_row>(of.channel, of.seq, uid, x.choice)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::vector<first_press_row> res;
  for (auto& rows : found)
    for (auto& x : keyed::rows_as<first_press_row>(std::move(rows)))
      res.push_back(std::move(x));
  co_return res;
}

/// Returns nothing for a message that is no card, and has not been one.
waiting<result<std::optional<card_state>>>
read_card_state(node_call& call, const keyed::card_row& of,
                const stored_message& message) {
  CO_TRY(row, co_await call.find<keyed::card_row>(of.channel, of.seq));
  if (row)
    co_return card_state::decode(row->state);
  const auto digests = digests_of_card(message.body);
  if (!digests)
    co_return std::optional<card_state>{};
  auto res = card_state::of(*digests, message.version, no_press_judged);
  CO_TRY(firsts, co_await read_first_presses(call, of, "", res));
  for (const auto& x : firsts)
    res.note_valid(x.choice, x.press);
  co_return std::optional{std::move(res)};
}

/// A stored press of release 0.8.0 has the version only in its client message
/// number, which is `<id of the card>-<version>-<hash>`.
std::optional<std::uint32_t> version_in_number(std::string_view number,
                                               message_id card) {
  const auto prefix = std::to_string(card) + '-';
  if (!number.starts_with(prefix))
    return std::nullopt;
  constexpr std::size_t hash_bytes = 14;
  number.remove_prefix(prefix.size());
  const auto res = take_leading_number<std::uint32_t>(number);
  if (number.size() != 1 + hash_bytes || !number.starts_with('-'))
    return std::nullopt;
  return res;
}

/// True if a press from before level 8 was made on the card's present text.
/// Only the stored press says that of a card which was edited at that time.
waiting<result<bool>> has_seen_text(node_call& call, const press_row& x,
                                    const card_state& card) {
  const auto* button = card.find(x.choice);
  if (button == nullptr || card.text_version != 0)
    co_return false;
  if (button->since_version == 0)
    co_return true;
  message_query wanted{x.channel};
  wanted.seqs.push_back(x.press);
  CO_TRY(found, co_await find_messages(call, wanted));
  if (found.empty())
    co_return false;
  const auto& press = found.front().body;
  const auto claim = reply_in(press.payload);
  const auto version
    = claim.card_version
        ? claim.card_version
        : version_in_number(press.client_msg_no, claim.link.parent_id);
  co_return version ? *version >= button->since_version
                    : claim.quote == card.quote;
}

/// Derives the row of a press from before level 8. `own` is the user's first
/// press of that button, or 0.
waiting<result<press_row>> judge_earlier_press(node_call& call,
                                               const press_query& x,
                                               const card_state& card,
                                               press_row res, message_seq own) {
  res.verdict = press_verdict::no_button;
  if (own == 0 || own > res.press || res.press > card.judged_after)
    co_return res;
  res.first = card.first;
  res.verdict
    = card.first == res.press ? press_verdict::first : press_verdict::late;
  CO_TRY(seen, co_await has_seen_text(call, res, card));
  res.seen_text = seen ? card.text : 0;
  if (!x.since_join)
    co_return res;
  fetch_reader_ranges query{x.uid, {x.channel}, true, {}};
  CO_TRY(found, co_await call.read(std::move(query)));
  if (const auto joined = found.front().joined_after;
      res.seq <= joined && joined < own)
    res.verdict = press_verdict::hidden_card;
  co_return res;
}

waiting<result<press_row>> read_verdict(node_call& call, const press_query& x,
                                        message_seq card_seq,
                                        const card_state& card,
                                        message_seq own) {
  press_row res{x.channel, card_seq, x.press != 0 ? x.press : own};
  res.choice = x.choice;
  CO_TRY(row, co_await call.find<press_row>(x.channel, card_seq, res.press));
  if (row)
    co_return *std::move(row);
  co_return co_await judge_earlier_press(call, x, card, std::move(res), own);
}

/// Errors: `errc::version_conflict` if `message` has an earlier offer than the
/// rows, so that the caller would get the wrong payload.
waiting<result<maybe_press>>
check_press_on(node_call& call, const press_query& x, stored_message message) {
  const keyed::card_row of{x.channel, message.seq};
  CO_TRY(card, co_await read_card_state(call, of, message));
  if (!card)
    co_return maybe_press{};
  if (const auto* button = card->find(x.choice);
      button != nullptr && button->since_version > message.version)
    co_return errc::version_conflict;
  CO_TRY(rows, co_await read_first_presses(call, of, x.uid, *card));
  const auto own = own_presses_of(*card, std::move(rows), 0).counting;
  const auto same = std::ranges::find(own, x.choice, &first_press_row::choice);
  const auto own_seq = same == own.end() ? 0 : same->press;
  CO_TRY(row, co_await read_verdict(call, x, of.seq, *card, own_seq));
  checked_press res{row.verdict};
  res.counts = is_valid(row.verdict) && row.choice == x.choice && own_seq != 0
               && own_seq <= row.press;
  res.first = res.counts ? card->first : row.first;
  res.user_first = own.empty() ? 0 : own.front().press;
  const auto shown = digests_of_card(message.body);
  res.text_changed = !shown || shown->text != row.seen_text;
  res.card = std::move(message);
  co_return maybe_press{std::move(res)};
}

} // namespace

waiting<result<maybe_press>> check_press(node_call& call, press_query x) {
  message_query wanted{x.channel};
  wanted.ids.push_back(x.card_id);
  for (int i = 0; i < press_attempts_max; ++i) {
    CO_TRY(found, co_await find_messages(call, wanted));
    if (found.empty())
      co_return maybe_press{checked_press{}};
    auto res = co_await check_press_on(call, x, std::move(found.front()));
    if (res || res.error() != errc::version_conflict)
      co_return res;
  }
  co_return errc::unavailable;
}

waiting<result<maybe_press>> check_stored_press(node_call& call,
                                                const channel_key& channel,
                                                const stored_message& x,
                                                bool since_join) {
  const auto& link = x.body.reply;
  if (link.choice == 0)
    co_return maybe_press{};
  press_query query{channel,     link.parent_id, std::string{x.body.from_uid},
                    link.choice, x.seq,          since_join};
  co_return co_await check_press(call, std::move(query));
}

waiting<result<press_verdict>> read_local_verdict(node_call& call,
                                                  const channel_key& channel,
                                                  const stored_message& x) {
  if (x.body.reply.choice == 0)
    co_return press_verdict::no_card;
  auto query = keyed::query_rows(keyed::row_with<press_row>(
    channel, message_seq{x.body.reply.parent_seq}, x.seq));
  CO_TRY(rows, co_await call.read_local(std::move(query)));
  const auto all = keyed::rows_as<press_row>(std::move(rows));
  co_return all.empty() ? press_verdict::no_card : all.front().verdict;
}

std::string_view result_name(press_verdict x) {
  return is_valid(x) ? name_of_verdict(x) : "invalid";
}

std::string_view cause_text(press_verdict x) {
  return press_cause_texts.at(
    std::min(static_cast<std::size_t>(x), press_cause_texts.size() - 1));
}

} // namespace jindou::actors
