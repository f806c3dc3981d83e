#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The tables that say what has changed since a device was last in sync. Only
/// the rules of `apply` write them. A *position* is a log index of the Raft
/// group that stores the row. See docs/adr/0015-catch-up-cursor.md.
namespace jindou::keyed {

/// The positions of the last changes of a channel, other than new messages.
struct channel_change_row {
  channel_key channel;
  /// An edit, a deletion, a purge, an expiry or a finished stream.
  std::uint64_t extras = 0;
  std::uint64_t profile = 0;
  std::uint64_t members = 0;
  /// A change of the members that may have removed somebody.
  std::uint64_t removal = 0;

  static constexpr declaration declared{
    .id = feature_table(0),
    .name = "channel_change",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .outlives_group = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"extras"}, x.extras);
    f({"profile"}, x.profile);
    f({"members"}, x.members);
    f({"removal"}, x.removal);
  }
};

/// The position of the last change of a user's conversation or its settings.
struct conversation_change_row {
  std::string uid;
  channel_key channel;
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(1),
    .name = "conversation_change",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"position"}, x.position);
  }
};

/// A conversation that a user has lost by a change of a channel's lists.
struct left_chat_row {
  /// A user keeps so many rows. It is a part of the log format.
  static constexpr std::uint64_t kept_max = 1'000;
  static constexpr std::uint64_t first_number = 1'000'000'000'000;

  std::string uid;
  /// It counts down, so that a scan begins with the newest row.
  std::uint64_t number = 0;
  channel_key channel;
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(2),
    .name = "left_chat",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"number"}, x.number);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"position"}, x.position);
  }
};

/// A streamed message that has finished, under its change number.
struct finished_stream_row {
  channel_key channel;
  std::uint64_t change = 0;
  message_seq seq = 0;
  /// Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(3),
    .name = "finished_stream",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"change"}, x.change);
    f({"seq"}, x.seq);
    f({"time"}, x.time);
  }
};

/// Has the key of a message's `finished_stream_row`.
struct stream_change_row {
  channel_key channel;
  message_seq seq = 0;
  std::uint64_t change = 0;

  static constexpr declaration declared{
    .id = feature_table(4),
    .name = "stream_change",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"seq"}, x.seq);
    f({"change"}, x.change);
  }
};

} // namespace jindou::keyed
