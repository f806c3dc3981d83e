#include "messages/chat/threads/card_state.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <array>
#include <system_error>
#include <utility>

namespace jindou {

namespace {

/// The order is written to disk, so never change it.
void visit_card_numbers(auto& x, auto&& f) {
  f(x.version, x.payload, x.text, x.quote, x.text_version);
  f(x.first, x.first_choice, x.judged_after, x.sender);
}

void visit_button_numbers(auto& x, auto&& f) {
  f(x.choice, x.members, x.label, x.offer, x.since_version);
  f(x.ended_to, x.absent_to);
}

void append_hex_number(std::string& to, std::uint64_t x) {
  std::array<char, 16> digits{};
  to.append(
    digits.data(),
    std::to_chars(digits.data(), digits.data() + digits.size(), x, 16).ptr);
  to += ' ';
}

/// Removes the number from `from`. Returns false if there is none.
template <class Number>
bool take_hex_number(std::string_view& from, Number& to) {
  const auto read = take_leading_number<Number>(from, 16);
  if (!read || from.empty())
    return false;
  to = *read;
  from.remove_prefix(1);
  return true;
}

/// A press without a version is valid if one of its clues was shown only with
/// the present offer, and none only with another.
press_judgement judge_by_clues(const card_state& card,
                               const button_state& button,
                               const command::message_details& press,
                               std::span<const card_clue> earlier) {
  const auto shown = clues_of_press(button.choice, button.label, card.quote);
  press_judgement res{press_verdict::version_unknown};
  for (const auto clue :
       clues_of_press(button.choice, press.label, press.quote)) {
    std::optional<card_clue> known;
    if (std::ranges::count(shown, clue) != 0)
      known = {clue, button.offer, card.text};
    if (const auto row = std::ranges::find(earlier, clue, &card_clue::clue);
        row != earlier.end())
      known = row->merged_with(known.value_or(*row));
    if (!known)
      continue;
    if (known->offer != 0 && known->offer != button.offer)
      return {press_verdict::card_changed};
    if (known->offer != 0)
      res.verdict = press_verdict::first;
    if (known->text == card.text)
      res.seen_text = card.text;
  }
  return res;
}

press_judgement judge_by_version(const card_state& card,
                                 const button_state& button,
                                 std::uint32_t version) {
  if (version < button.since_version || version > card.version)
    return {press_verdict::card_changed};
  return {press_verdict::first, version < card.text_version ? 0 : card.text};
}

} // namespace

card_state card_state::of(const card_digests& card, std::uint32_t version,
                          message_seq judged_after, bool with_text) {
  card_state res;
  res.edit({.card = card, .version = version, .with_text = with_text});
  res.text_version = 0;
  res.judged_after = judged_after;
  return res;
}

std::optional<card_state> card_state::decode(std::string_view encoded) {
  auto is_good = true;
  const auto read = [&](auto&... xs) {
    is_good = is_good && (take_hex_number(encoded, xs) && ...);
  };
  card_state res;
  visit_card_numbers(res, read);
  while (is_good && !encoded.empty())
    visit_button_numbers(res.buttons.emplace_back(), read);
  if (!is_good)
    return std::nullopt;
  return res;
}

std::string card_state::encode() const {
  std::string res;
  const auto write = [&res](auto... xs) { (append_hex_number(res, xs), ...); };
  visit_card_numbers(*this, write);
  for (const auto& x : buttons)
    visit_button_numbers(x, write);
  return res;
}

const button_state* card_state::find(std::uint64_t choice) const {
  const auto at = std::ranges::find(buttons, choice, &button_state::choice);
  return at == buttons.end() ? nullptr : &*at;
}

bool card_state::counts(std::uint64_t choice, message_seq press) const {
  const auto* button = find(choice);
  return button != nullptr && press > button->ended_to;
}

void card_state::note_valid(std::uint64_t choice, message_seq press) {
  if (first != 0 && first < press)
    return;
  first = press;
  first_choice = choice;
}

void card_state::edit(const card_edit& x) {
  using namespace command::detail_flags;
  std::vector<button_state> next;
  next.reserve(x.card.buttons.size());
  const auto is_same
    = payload == x.card.payload && (!x.with_text || text == x.card.text);
  const auto offered
    = x.with_text ? joined_digest(x.card.payload, x.card.text) : x.card.payload;
  for (const auto& now : x.card.buttons) {
    const auto* old = find(now.choice);
    const auto keeps = old != nullptr && (x.flags & ends_presses) == 0
                       && ((x.flags & keeps_presses) != 0
                           || (is_same && old->members == now.members));
    if (keeps)
      next.push_back(
        {now, old->offer, old->since_version, old->ended_to, old->absent_to});
    else
      next.push_back({now, joined_digest(offered, now.members), x.version,
                      x.last_seq,
                      old != nullptr ? old->absent_to : x.last_seq});
  }
  buttons = std::move(next);
  if (text != x.card.text)
    text_version = x.version;
  version = x.version;
  payload = x.card.payload;
  text = x.card.text;
  quote = x.card.quote;
  sender = x.card.sender;
  if (!counts(first_choice, first))
    first = first_choice = 0;
}

std::vector<card_clue> card_state::clues() const {
  std::vector<card_clue> res;
  for (const auto& x : buttons)
    for (const auto clue : clues_of_press(x.choice, x.label, quote))
      res.push_back({clue, x.offer, text});
  return res;
}

press_judgement card_state::judge(std::uint64_t choice,
                                  const command::message_details& press,
                                  std::span<const card_clue> earlier) const {
  using namespace command::detail_flags;
  if ((press.flags & unreadable) != 0)
    return {press_verdict::unreadable};
  const auto has_version = (press.flags & names_version) != 0;
  const auto* button = find(choice);
  if (button == nullptr)
    return {(has_version ? press.card_version < version : !earlier.empty())
              ? press_verdict::card_changed
              : press_verdict::no_button};
  auto res = has_version ? judge_by_version(*this, *button, press.card_version)
                         : judge_by_clues(*this, *button, press, earlier);
  if (res.verdict == press_verdict::first && first != 0)
    res.verdict = press_verdict::late;
  return res;
}

std::uint64_t label_clue(std::uint64_t choice, std::uint32_t label) {
  return joined_digest(choice, label);
}

std::vector<std::uint64_t>
clues_of_press(std::uint64_t choice, std::uint32_t label, std::uint32_t quote) {
  std::vector<std::uint64_t> res{choice};
  if (label != 0)
    res.push_back(label_clue(choice, label));
  if (quote != 0)
    res.push_back(joined_digest(choice, std::uint64_t{quote} << 32));
  return res;
}

own_presses own_presses_of(const card_state& card,
                           std::vector<keyed::first_press_row> all,
                           message_seq outdated) {
  // A button that comes back, as in a menu, is a new question and no change.
  const auto had_button = [&card](std::uint64_t choice, message_seq press) {
    const auto* button = card.find(choice);
    return button != nullptr && press > button->absent_to;
  };
  own_presses res;
  res.card_changed
    = std::ranges::any_of(card.buttons, [outdated](const button_state& x) {
        return outdated > x.absent_to;
      });
  std::ranges::sort(all, {}, &keyed::first_press_row::press);
  for (auto& x : all) {
    res.card_changed = res.card_changed || had_button(x.choice, x.press);
    if (card.counts(x.choice, x.press))
      res.counting.push_back(std::move(x));
  }
  // A user can have pressed on two devices. If an edit has ended the first
  // press, the late one must not keep the user from answering.
  if (!res.counting.empty())
    res.card_changed = card.first == 0 && res.counting.size() < all.size()
                       && res.counting.front().press > card.judged_after;
  return res;
}

} // namespace jindou
