#pragma once

#include "messages/log/commands/command_parts.hpp"

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

/// Reduces a card to the numbers that show what an edit has changed. Neither
/// the order of JSON keys nor white space changes them. Replicas decide by
/// them, so a change needs a feature level. Pure.
namespace jindou {

struct button_digests {
  /// The `choice_digest` of the id.
  std::uint64_t choice = 0;
  /// It covers the label and all other members of the button.
  std::uint64_t members = 0;
  /// The `quote_digest` of the label.
  std::uint32_t label = 0;
};

struct card_digests {
  /// It covers all members except `content` and `buttons`, and so the title.
  std::uint64_t payload = 0;
  /// It covers the member `content`, and is never 0.
  std::uint64_t text = 0;
  /// The `quote_digest` of that member.
  std::uint32_t quote = 0;
  std::vector<button_digests> buttons = {};
  /// The `sender_digest`.
  std::uint64_t sender = 0;
  /// It covers the buttons with a `url`, and is 0 without any.
  std::uint64_t links = 0;

  /// Returns `payload` for feature level 9, where it also covers the links.
  std::uint64_t payload_with_links() const;
};

/// Returns nothing if `x` is no card.
std::optional<card_digests> digests_of_card(const command::append_message& x);

/// Returns the digest of the first 200 characters, which is what a reply
/// quotes. It is 0 only for an empty text.
std::uint32_t quote_digest(std::string_view text);

/// Returns the number that stands for the sender of a card, so that an erasure
/// finds no uid in its rows.
/// Shape: it is positive, also as a signed number.
std::uint64_t sender_digest(std::string_view uid);

/// Combines two digests.
/// Shape: the result is positive, also as a signed number.
std::uint64_t joined_digest(std::uint64_t x, std::uint64_t y);

} // namespace jindou
