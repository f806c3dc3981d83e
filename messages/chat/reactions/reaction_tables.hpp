#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of reactions. Only the rules of `apply`
/// write them, and they delete the rows of a message together with it. Every
/// replica applies the limits in this file, so they must never change.
namespace jindou::keyed {

/// A channel has this row from its first reaction or mention on. So one lookup
/// shows that the other tables have nothing of a channel. Threads and lines use
/// it in the same way (`feature_mark.hpp`).
struct reaction_state_row {
  /// The Android SDK reads a reaction number as a signed 32-bit number.
  static constexpr std::uint32_t number_max = INT32_MAX;

  channel_key channel;
  /// The last *reaction number*. Each change of a reaction takes the next one.
  std::uint32_t number = 0;
  /// The log index of that change, for the catch-up.
  std::uint64_t position = 0;
  /// No later message mentions anybody.
  message_seq last_mention = 0;

  static constexpr declaration declared{
    .id = feature_table(16),
    .name = "reaction_state",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::never,
    .outlives_group = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"number"}, x.number);
    f({"position"}, x.position);
    f({"last_mention"}, x.last_mention);
  }
};

/// The reaction of one user to one message.
struct reaction_row {
  static constexpr std::size_t emoji_bytes_max = 32;

  channel_key channel;
  message_seq seq = 0;
  /// A removed reaction stays for the feed. This is a part of the key, so that
  /// a history read need not pass those rows.
  bool removed = false;
  /// It is empty in the one row that stands for the erased users of a message,
  /// and for all users of a tallied one.
  std::string uid = {};
  jindou::message_id message_id = 0;
  std::string emoji = {};
  std::uint32_t number = 0;
  /// Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(17),
    .name = "reaction",
    .key_columns = 5,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"is_deleted"}, x.removed);
    f({"uid", content::uid}, x.uid);
    f({"message_id"}, x.message_id);
    f({"emoji", content::user_text, 0, emoji_bytes_max}, x.emoji);
    f({"seq"}, x.number);
    f({"created_at", content::change_time}, x.time);
  }
};

/// Has the key of the `reaction_row` with a reaction number. If `uid` is empty
/// and `removed` is false, it has that of a `poll_row`.
struct reaction_feed_row {
  channel_key channel;
  std::uint32_t number = 0;
  message_seq seq = 0;
  bool removed = false;
  /// The export of the user has the `reaction_row` instead of this one.
  std::string uid = {};

  static constexpr declaration declared{
    .id = feature_table(18),
    .name = "reaction_feed",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"number"}, x.number);
    f({"message_seq"}, x.seq);
    f({"removed"}, x.removed);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// Counts the reactions to a message that are not removed. Counting their rows
/// instead would delay the SENDs of the node by a millisecond each time.
struct reaction_count_row {
  /// A message with more users is tallied. Below feature level 10, it takes no
  /// further reaction.
  static constexpr std::uint32_t listed_max = 1'000;

  channel_key channel;
  message_seq seq = 0;
  std::uint32_t users = 0;

  static constexpr declaration declared{
    .id = feature_table(19),
    .name = "reaction_count",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"users"}, x.users);
  }
};

/// Counts the users of one emoji of a tallied message (`reaction_tally.hpp`).
struct emoji_total_row {
  channel_key channel;
  message_seq seq = 0;
  std::string emoji = {};
  std::uint32_t users = 0;

  static constexpr declaration declared{
    .id = feature_table(95),
    .name = "emoji_total",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"emoji", content::user_text, 0, reaction_row::emoji_bytes_max}, x.emoji);
    f({"users"}, x.users);
  }
};

/// Has the same, with the most frequent emoji first. An emoji can be any text,
/// so a message can have as many of them as users.
struct emoji_rank_row {
  channel_key channel;
  message_seq seq = 0;
  /// The number of users, with each bit inverted.
  std::uint32_t rank = 0;
  std::string emoji = {};

  static constexpr declaration declared{
    .id = feature_table(96),
    .name = "emoji_rank",
    .key_columns = 5,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"rank"}, x.rank);
    f({"emoji", content::user_text, 0, reaction_row::emoji_bytes_max}, x.emoji);
  }
};

} // namespace jindou::keyed
