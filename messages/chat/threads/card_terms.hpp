#pragma once

#include "messages/chat/threads/card_state.hpp"
#include "messages/chat/threads/card_tables.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The rules of cards from feature level 9 on: who may press, which edit a
/// press has seen, and how it looks later. Replicas decide by this file, so a
/// change needs a feature level. Pure.
namespace jindou {

constexpr std::size_t pressers_max = 1'000;

/// The member `pressable_by` of a card.
struct card_pressers {
  /// The first `pressers_max` texts of the list.
  std::vector<std::string> uids = {};
  /// True if the member is a list of nothing else.
  bool is_well_formed = false;
};

/// Returns nothing if the member is missing or null, so that everybody may
/// press.
std::optional<card_pressers> pressers_in(std::string_view payload);

/// Returns the digests of the users who may press, or "" for everybody. An
/// erasure then finds no uid in the rows of a card.
std::string encode_pressers(std::string_view payload);

bool may_press(const keyed::card_terms_row& terms, std::string_view uid);

/// True if the press was made on an edit that a restore has undone. `edit` has
/// the version that the press names.
bool has_seen_lost_edit(const card_state& card, std::uint64_t choice,
                        const command::message_details& press,
                        const keyed::card_edit_row& edit);

/// Takes the edit that has changed a card from `before` to `after`.
void note_card_edit(keyed::card_terms_row& terms, const card_state& before,
                    const card_state& after);

/// How a press looks now.
enum class press_state : std::uint8_t {
  /// The card was closed before feature level 9.
  unknown,
  /// It counts, or it counted when the card was closed.
  accepted,
  /// An edit has ended it.
  ended,
  /// It has never counted.
  rejected,
};

/// Returns the card as it was when it last had buttons.
card_state last_open_state(card_state card, const keyed::card_terms_row& terms);

/// `open` is the `last_open_state`.
press_state state_of_press(const card_state& open, const keyed::press_row& x);

/// True if a press is a text whose content is a label of its button.
/// `had_label` says whether the card has the `label_clue` of the press.
bool shows_label(const card_state& card, std::uint64_t choice,
                 const command::message_details& press, bool had_label);

} // namespace jindou
