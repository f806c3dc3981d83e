#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <string>
#include <string_view>

namespace jindou::keyed {

/// Remembers the last idempotent events of a message until its `stream.finish`.
/// It is one row, so that a state checkpoint writes no row for each delta.
struct event_ids_row {
  /// A back end retries an event before it sends many more. The number is a
  /// part of the log format.
  static constexpr std::size_t ids_max = 1'024;
  static constexpr std::size_t hash_digits = 16;
  static constexpr std::size_t bytes_max = ids_max * hash_digits;

  channel_key channel;
  message_seq seq = 0;
  /// The `hash64` of each id in hexadecimal digits, the oldest first.
  std::string hashes = {};

  bool contains(std::string_view event_id) const;

  /// Forgets the oldest id if the row is full.
  void add(std::string_view event_id);

  static constexpr declaration declared{
    .id = feature_table(111),
    .name = "event_ids",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({.name = "hashes", .holds = content::plain, .most = bytes_max}, x.hashes);
  }
};

} // namespace jindou::keyed
