#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

namespace jindou::keyed {

/// Where the membership of a subscriber began. Unlike the subscriber's own row,
/// it survives a reset of the list that keeps the subscriber. A subscriber
/// without this row has joined before the first message.
struct join_row {
  channel_key channel;
  std::string uid;
  /// The last message before the membership.
  message_seq after_seq = 0;
  /// Units: ms since 1970.
  std::uint64_t joined_at_ms = 0;

  static constexpr declaration declared{
    .id = feature_table(5),
    .name = "join_position",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"after_seq"}, x.after_seq);
    f({"joined_at_ms"}, x.joined_at_ms);
  }
};

} // namespace jindou::keyed
