#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/press_verdict.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables that tie a press to a version of its card. Only the rules
/// of `apply` write them. All rows belong to the card, so a user who recalls a
/// press changes nothing. They have digests, and no texts.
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

/// What feature level 9 adds to a `card_row`. An earlier card gets this row
/// with its next press or edit.
struct card_terms_row {
  channel_key channel;
  message_seq seq = 0;
  /// The result of `encode_pressers`.
  std::string pressers = {};
  /// The `card_state` before the last edit that has closed the card, or "".
  std::string last_open = {};
  /// The last edit that has ended presses and has left the card open, or 0.
  std::uint32_t ended_version = 0;

  static constexpr declaration declared{
    .id = feature_table(81),
    .name = "card_terms",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = ninth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({.name = "pressers", .holds = content::plain, .most = 20'000},
      x.pressers);
    f({.name = "last_open", .holds = content::plain, .most = 2'048},
      x.last_open);
    f({"ended_version"}, x.ended_version);
  }
};

/// Identifies one edit of a card. After a restore from a backup, another edit
/// gets the version of a lost one.
struct card_edit_row {
  channel_key channel;
  message_seq seq = 0;
  std::uint32_t version = 0;
  /// The low bits of the edit's time in ms.
  std::uint32_t time = 0;
  /// The `quote_digest` of the text.
  std::uint32_t quote = 0;

  static constexpr declaration declared{
    .id = feature_table(82),
    .name = "card_edit",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = ninth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({"version"}, x.version);
    f({"time_bits"}, x.time);
    f({"quote_digest"}, x.quote);
  }
};

} // namespace jindou::keyed
