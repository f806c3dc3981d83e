#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables of *answers*, which are the streamed messages that were
/// stored from feature level 11 on. Only the rules of `apply` write them.
namespace jindou::keyed {

/// Says whether an answer has ended, or when it last showed a sign of life.
struct answer_row {
  channel_key channel;
  message_seq seq = 0;
  /// The message had `detail_flags::one_end`.
  bool has_one_end = false;
  bool is_ended = false;
  /// The `change_number` of the end, or of the last stored sign of life.
  std::uint64_t position = 0;
  /// The time of that entry. Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(105),
    .name = "answer",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
    // A purge would have to read all rows, to find their `answer_list_row`.
    .goes_at = message_stage::deletion,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"has_one_end"}, x.has_one_end);
    f({"is_ended"}, x.is_ended);
    f({"position"}, x.position);
    f({"time"}, x.time);
  }
};

/// Orders the open and the ended answers of a Raft group by their position.
struct answer_list_row {
  bool is_ended = false;
  std::uint64_t position = 0;
  channel_key channel = {};
  message_seq seq = 0;

  static constexpr declaration declared{
    .id = feature_table(106),
    .name = "answer_list",
    .key_columns = 5,
    .owned_by = owner::group,
    .level = eleventh_feature_level,
    .goes_at = message_stage::deletion,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"is_ended"}, x.is_ended);
    f({"position"}, x.position);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
  }
};

/// Says when a stream of an answer began. A main stream that came first has no
/// row.
struct stream_start_row {
  channel_key channel;
  message_seq seq = 0;
  std::string key = {};
  /// They mean the same as in `stream_state`.
  std::uint32_t place = 0;
  std::uint32_t text_offset = 0;

  static constexpr declaration declared{
    .id = feature_table(107),
    .name = "stream_start",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({.name = "event_key", .holds = content::plain, .most = UINT16_MAX},
      x.key);
    f({"place"}, x.place);
    f({"text_offset"}, x.text_offset);
  }
};

} // namespace jindou::keyed
