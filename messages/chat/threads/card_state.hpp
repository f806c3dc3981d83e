#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/chat/threads/card_tables.hpp"
#include "messages/chat/threads/thread_tables.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Decides which presses of a card count, and which one is the first. An
/// *offer* is what a button stands for: its label, and the payload of its card
/// without the text. Replicas decide by this file, so a change needs a feature
/// level. Pure.
namespace jindou {

struct button_state : button_digests {
  /// It stays the same when an edit keeps the presses.
  std::uint64_t offer = 0;
  /// A press counts only if it names at least this version of the card.
  std::uint32_t since_version = 0;
  /// The presses up to this message have ended.
  message_seq ended_to = 0;
  /// The card lacked the button while the messages up to this one were stored.
  message_seq absent_to = 0;
};

/// An edit of a card, or of a message that becomes one.
struct card_edit {
  /// It is empty if the message is no card afterwards.
  card_digests card;
  std::uint32_t version = 0;
  /// The last message of the channel.
  message_seq last_seq = 0;
  /// The `detail_flags` of the edit.
  std::uint16_t flags = 0;
  /// True if the text is a part of the offer, as from feature level 10 on.
  bool with_text = false;
};

/// What a clue was shown with. See `card_clue_row`.
struct card_clue {
  std::uint64_t clue = 0;
  std::uint64_t offer = 0;
  std::uint64_t text = 0;

  /// Returns what holds for both.
  card_clue merged_with(const card_clue& x) const {
    return {clue, offer == x.offer ? offer : 0, text == x.text ? text : 0};
  }
};

struct press_judgement {
  press_verdict verdict = press_verdict::no_button;
  /// See `press_row`.
  std::uint64_t seen_text = 0;
};

/// The `judged_after` of a card that has no stored state yet.
constexpr message_seq no_press_judged = UINT32_MAX;

struct card_state {
  std::uint32_t version = 0;
  std::uint64_t payload = 0;
  std::uint64_t text = 0;
  std::uint32_t quote = 0;
  /// The last edit that is known to have changed the text, or 0.
  std::uint32_t text_version = 0;
  /// The first press that still counts and its button, or 0.
  message_seq first = 0;
  std::uint64_t first_choice = 0;
  /// Each press after this message has a `press_row`.
  message_seq judged_after = 0;
  std::vector<button_state> buttons = {};
  /// The `sender_digest`.
  std::uint64_t sender = 0;

  /// Returns the state of a card whose earlier versions are not known.
  static card_state of(const card_digests& card, std::uint32_t version,
                       message_seq judged_after, bool with_text = false);

  /// Returns nothing for a text that `encode` has not written.
  static std::optional<card_state> decode(std::string_view encoded);

  /// Shape: hexadecimal numbers, each followed by a space.
  std::string encode() const;

  /// Returns null if the card has no such button.
  const button_state* find(std::uint64_t choice) const;

  /// True if no edit has ended a press that was valid.
  bool counts(std::uint64_t choice, message_seq press) const;

  /// Takes a valid press. A late one never becomes the first, because the back
  /// end may already have ignored it.
  void note_valid(std::uint64_t choice, message_seq press);

  void edit(const card_edit& x);

  /// Returns the clues that this version shows.
  std::vector<card_clue> clues() const;

  /// `earlier` has the rows for `clues_of_press`, if the press names no
  /// version.
  press_judgement judge(std::uint64_t choice,
                        const command::message_details& press,
                        std::span<const card_clue> earlier) const;
};

/// Returns the clue that a button has shown a label.
std::uint64_t label_clue(std::uint64_t choice, std::uint32_t label);

/// Returns the clues to what the user saw. The first is the id alone.
std::vector<std::uint64_t>
clues_of_press(std::uint64_t choice, std::uint32_t label, std::uint32_t quote);

/// The presses of one user on one card.
struct own_presses {
  /// The first press of each button, if it counts. The oldest comes first.
  std::vector<keyed::first_press_row> counting;
  /// True if the user must choose again, because the card has changed.
  bool card_changed = false;
};

/// `outdated` is the press of the user's `outdated_press_row`, or 0.
own_presses own_presses_of(const card_state& card,
                           std::vector<keyed::first_press_row> all,
                           message_seq outdated);

} // namespace jindou
