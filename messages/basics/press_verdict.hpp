#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace jindou {

/// What the replicas found when they stored a press on a card. The values are
/// written to disk, so never renumber them.
enum class press_verdict : std::uint8_t {
  /// No valid press of the card came before it.
  first = 0,
  late = 1,
  /// The user has joined after the card, and cannot see it.
  hidden_card = 2,
  /// The parser of a back end could fail, or read something else.
  unreadable = 3,
  no_button = 4,
  /// The user has pressed a version whose offer differs.
  card_changed = 5,
  /// The press names no version, and the button has had several offers.
  version_unknown = 6,
  /// The sender is the system account.
  no_user = 7,
  /// This value is never stored, because the rows go with their card.
  no_card = 8,
  /// The card's `pressable_by` lacks the user. It needs feature level 9.
  not_named = 9,
};

constexpr bool is_valid(press_verdict x) {
  return x <= press_verdict::late;
}

/// Returns the name of the value. Clients, webhooks and the shell get it, so
/// never change it.
constexpr std::string_view name_of_verdict(press_verdict x) {
  constexpr auto names = std::to_array<std::string_view>(
    {"first", "late", "hidden_card", "unreadable", "no_button", "card_changed",
     "version_unknown", "no_user", "no_card", "not_named"});
  return names.at(std::min(static_cast<std::size_t>(x), names.size() - 1));
}

/// What clients learn of a press when it arrives.
struct judged_press {
  press_verdict verdict = press_verdict::no_card;
  /// True if a valid press has a text that its button has never shown.
  bool has_other_text = false;

  /// False for a message that is no press.
  constexpr bool exists() const {
    return verdict != press_verdict::no_card;
  }

  bool operator==(const judged_press&) const = default;
};

} // namespace jindou
