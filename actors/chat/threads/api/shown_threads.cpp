#include "actors/chat/threads/api/shown_threads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/line_run_row.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/chat/threads/card_state.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// A card that is edited for each step of a dialog collects one row per step.
/// The limit concerns only what the user sees, and not `/message/choice`.
constexpr std::size_t own_presses_max = 100;

std::string thread_role_json(const thread_role& x) {
  json_object res;
  if (x.root != 0)
    return res.number("thread_root_seq", x.root).end();
  return res.number("reply_count", x.replies)
    .number("last_reply_seq", x.last_reply)
    .end();
}

/// The queries for one card, in the order in which `own_presses_in` takes
/// their responses.
void add_card_queries(std::vector<fetch_rows>& to, const channel_key& channel,
                      message_seq card, const std::string& uid) {
  using namespace keyed;
  to.push_back(query_rows(rows_with<first_press_row>(channel, card, uid),
                          own_presses_max));
  to.push_back(query_rows(row_with<outdated_press_row>(channel, card, uid)));
  to.push_back(query_rows(row_with<card_row>(channel, card)));
}

constexpr std::size_t queries_per_card = 3;

own_presses own_presses_in(const stored_message& card,
                           std::span<std::vector<keyed::row_values>> found) {
  using namespace keyed;
  if (found[0].empty() && found[1].empty())
    return {};
  const auto outdated = rows_as<outdated_press_row>(std::move(found[1]));
  const auto stored = rows_as<card_row>(std::move(found[2]));
  const auto state
    = stored.empty()
        ? card_state::of(digests_of_card(card.body).value_or(card_digests{}),
                         card.version, no_press_judged)
        : card_state::decode(stored.front().state).value_or(card_state{});
  return own_presses_of(state, rows_as<first_press_row>(std::move(found[0])),
                        outdated.empty() ? 0 : outdated.front().press);
}

/// Returns "" if there is nothing to show.
std::string own_presses_json(const stored_message& card, const own_presses& x) {
  if (x.card_changed)
    return json_object{}.number("card_changed", 1U).end();
  if (x.counting.empty())
    return {};
  const auto buttons
    = buttons_of(card.body).value_or(std::vector<card_button>{});
  std::vector<std::string> all;
  for (const auto& press : x.counting)
    for (const auto& button : buttons)
      if (choice_digest(button.id) == press.choice)
        all.push_back(json_object{}
                        .text("id", button.id)
                        .number("message_seq", press.press)
                        .end());
  if (all.empty())
    return {};
  return json_object{}.array("own_choices", all, std::identity{}).end();
}

} // namespace

waiting<result<void>> add_thread_roles(http_call& call,
                                       const channel_key& channel,
                                       std::span<const stored_message> messages,
                                       shown_streams& to) {
  std::vector<message_seq> left;
  left.reserve(messages.size());
  for (const auto& x : messages)
    left.push_back(x.seq);
  std::ranges::sort(left);
  left.erase(std::ranges::unique(left).begin(), left.end());
  while (!left.empty()) {
    fetch_thread_roles query{channel, left, {}};
    CO_TRY(found, co_await call.read(std::move(query)));
    for (const auto& x : found.all)
      add_shown_members(to, x.seq, thread_role_json(x));
    left.erase(left.begin(),
               left.begin() + static_cast<std::ptrdiff_t>(found.covered));
  }
  co_return result<void>{};
}

waiting<result<void>> add_own_choices(http_call& call,
                                      const channel_key& channel,
                                      std::span<const stored_message> messages,
                                      shown_streams& to) {
  std::vector<const stored_message*> cards;
  std::vector<fetch_rows> queries;
  for (const auto& x : messages) {
    if (!may_be_card(x.body)
        || std::ranges::count(cards, x.seq, &stored_message::seq) != 0)
      continue;
    cards.push_back(&x);
    add_card_queries(queries, channel, x.seq, call.caller.user().uid);
  }
  if (cards.empty())
    co_return result<void>{};
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  for (std::size_t i = 0; i < cards.size(); ++i) {
    const auto own
      = own_presses_in(*cards[i], std::span(found).subspan(i * queries_per_card,
                                                           queries_per_card));
    if (const auto json = own_presses_json(*cards[i], own); !json.empty())
      add_shown_members(to, cards[i]->seq, json);
  }
  co_return result<void>{};
}

waiting<result<void>>
mark_quiet_presses(http_call& call, const channel_key& channel,
                   std::span<const stored_message> messages,
                   shown_streams& to) {
  using keyed::press_run_row;
  std::vector<message_seq> presses;
  std::vector<fetch_rows> queries;
  for (const auto& x : messages) {
    if (x.body.reply.choice == 0 || std::ranges::count(presses, x.seq) != 0)
      continue;
    presses.push_back(x.seq);
    queries.push_back(keyed::query_rows(
      keyed::rows_with<press_run_row>(channel).from(x.seq), 1));
  }
  if (presses.empty() || channel.type != channel_type::group)
    co_return result<void>{};
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  const auto reader = sender_digest(call.caller.user().uid);
  for (std::size_t i = 0; i < presses.size(); ++i)
    for (const auto& x : keyed::rows_as<press_run_row>(std::move(found[i])))
      if (x.first <= presses[i] && x.card_sender != reader)
        add_shown_members(to, presses[i],
                          json_object{}.number("quiet", 1U).end());
  co_return result<void>{};
}

} // namespace jindou::actors::http
