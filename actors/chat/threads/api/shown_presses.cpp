#include "actors/chat/threads/api/shown_presses.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/threads/card_terms.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

struct pressed_card {
  /// The `last_open_state`.
  card_state open;
  std::uint32_t version = 0;
  std::uint32_t ended_version = 0;
};

/// Takes the rows of `card_row` and of `card_terms_row`.
pressed_card pressed_card_in(std::vector<keyed::row_values> card_rows,
                             std::vector<keyed::row_values> terms_rows) {
  const auto cards = keyed::rows_as<keyed::card_row>(std::move(card_rows));
  auto terms = keyed::rows_as<keyed::card_terms_row>(std::move(terms_rows));
  const auto card
    = card_state::decode(cards.empty() ? std::string{} : cards.front().state)
        .value_or(card_state{});
  // Without terms, each edit can have ended presses.
  if (terms.empty())
    terms.emplace_back().ended_version = card.version;
  return {last_open_state(card, terms.front()), card.version,
          terms.front().ended_version};
}

std::string press_json(const pressed_card& card, const keyed::press_row& row,
                       const command::message_details& press, bool had_label) {
  json_object res;
  res.text("press_verdict", name_of_verdict(row.verdict));
  const auto state = state_of_press(card.open, row);
  if (state != press_state::unknown)
    res.text("press_state", state == press_state::accepted ? "accepted"
                            : state == press_state::ended  ? "ended"
                                                           : "rejected");
  if (is_valid(row.verdict)
      && !shows_label(card.open, row.choice, press, had_label))
    res.number("press_other_text", 1U);
  return res.number("press_checked_version", card.version).end();
}

/// The cards and the presses of one response, each once.
struct cards_and_presses {
  std::map<message_seq, pressed_card> cards;
  std::map<message_seq, const command::append_message*> presses;

  /// Returns two queries for each press, and then two for each card. The cards
  /// are last, so that none is older than one of its presses.
  std::vector<fetch_rows> queries(const channel_key& channel) const {
    using namespace keyed;
    std::vector<fetch_rows> res;
    for (const auto& [seq, x] : presses) {
      const message_seq card = x->reply.parent_seq;
      const auto clue = label_clue(x->reply.choice, x->details.label);
      res.push_back(query_rows(row_with<press_row>(channel, card, seq)));
      res.push_back(query_rows(row_with<card_clue_row>(channel, card, clue)));
    }
    for (const auto& [seq, card] : cards) {
      res.push_back(query_rows(row_with<card_row>(channel, seq)));
      res.push_back(query_rows(row_with<card_terms_row>(channel, seq)));
    }
    return res;
  }

  /// Takes the responses to `queries`.
  void show_presses(std::vector<std::vector<keyed::row_values>> found,
                    shown_streams& to) {
    auto i = 2 * presses.size();
    for (auto& [seq, card] : cards) {
      card = pressed_card_in(std::move(found[i]), std::move(found[i + 1]));
      i += 2;
    }
    i = 0;
    for (const auto& [seq, x] : presses) {
      const auto had_label = !found[i + 1].empty();
      for (const auto& row :
           keyed::rows_as<keyed::press_row>(std::move(found[i])))
        add_shown_members(
          to, seq, press_json(cards[row.seq], row, x->details, had_label));
      i += 2;
    }
  }
};

} // namespace

waiting<result<void>> add_press_states(http_call& call,
                                       const channel_key& channel,
                                       std::span<const stored_message> messages,
                                       shown_streams& to) {
  cards_and_presses all;
  std::vector<message_seq> edited;
  for (const auto& x : messages) {
    // An edit can have turned a card into a text.
    if (x.version != 0 && !x.deleted && call.caller.is_user()
        && std::ranges::count(edited, x.seq) == 0) {
      edited.push_back(x.seq);
      all.cards.try_emplace(x.seq);
    }
    if (x.body.reply.choice != 0) {
      all.presses[x.seq] = &x.body;
      all.cards.try_emplace(x.body.reply.parent_seq);
    }
  }
  if (all.cards.empty())
    co_return result<void>{};
  CO_TRY(found, co_await call.read_each(all.queries(channel)));
  all.show_presses(std::move(found), to);
  for (const auto seq : edited)
    if (const auto version = all.cards[seq].ended_version; version != 0)
      add_shown_members(
        to, seq, json_object{}.number("presses_ended_version", version).end());
  co_return result<void>{};
}

} // namespace jindou::actors::http
