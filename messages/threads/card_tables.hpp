#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables that tie a press to a version of its card. Only the rules
/// of `apply` write them. All rows belong to the card, so a user who recalls a
/// press changes nothing. They have digests, and no texts.
namespace jindou {

/// What the replicas found when they stored a press. The values are written to
/// disk, so never renumber them.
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
};

constexpr bool is_valid(press_verdict x) {
  return x <= press_verdict::late;
}

} // namespace jindou

namespace jindou::keyed {

/// A `card_state`. A card from before feature level 8 gets this row with its
/// next press or edit.
struct card_row {
  channel_key channel;
  message_seq seq = 0;
  std::string state = {};

  static constexpr declaration declared{
    .id = feature_table(70),
    .name = "card",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({.name = "state", .holds = content::plain, .most = 2'048}, x.state);
  }
};

/// With which offer and text the earlier versions of a card have shown a
/// *clue*: a button's id, alone, with a label or with a quote. These rows judge
/// a press that names no version.
struct card_clue_row {
  channel_key channel;
  message_seq seq = 0;
  std::uint64_t clue = 0;
  /// Each is 0 if there have been several.
  std::uint64_t offer = 0;
  std::uint64_t text = 0;

  static constexpr declaration declared{
    .id = feature_table(71),
    .name = "card_clue",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({"clue_digest"}, x.clue);
    f({"offer_digest"}, x.offer);
    f({"text_digest"}, x.text);
  }
};

/// The verdict on one press.
struct press_row {
  channel_key channel;
  /// The card.
  message_seq seq = 0;
  message_seq press = 0;
  press_verdict verdict = press_verdict::first;
  /// The `choice_digest` of the button.
  std::uint64_t choice = 0;
  /// The card's first press at that time, or 0.
  message_seq first = 0;
  /// The digest of the text that the user saw, or 0 if that is not known.
  std::uint64_t seen_text = 0;

  static constexpr declaration declared{
    .id = feature_table(72),
    .name = "press",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({"press_seq"}, x.press);
    f({"verdict"}, x.verdict);
    f({"choice_digest"}, x.choice);
    f({"first_seq"}, x.first);
    f({"seen_text_digest"}, x.seen_text);
  }
};

/// A user's last press, if it was made on an earlier version and rejected. The
/// user's devices then say that the card has changed.
struct outdated_press_row {
  channel_key channel;
  /// The card.
  message_seq seq = 0;
  std::string uid = {};
  message_seq press = 0;

  static constexpr declaration declared{
    .id = feature_table(73),
    .name = "outdated_press",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({"uid", content::uid}, x.uid);
    f({"press_seq"}, x.press);
  }
};

} // namespace jindou::keyed
