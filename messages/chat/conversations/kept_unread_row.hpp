#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// The messages with `keeps_unread` that a user has sent to a channel since the
/// user's last other message. The row applies only while the user's last
/// message ends its last run, so that other messages need not touch it.
struct kept_unread_row {
  channel_key channel;
  std::string uid;
  /// That other message, or 0.
  message_seq answered_to = 0;
  /// The first and the last sequence number of each run of consecutive
  /// messages, oldest first, such as "4 4 7 9".
  std::string runs = {};

  static constexpr std::size_t run_bytes_max = 22;
  /// Older runs count as unread. A chat with more runs has about as many unread
  /// messages between them.
  static constexpr std::size_t runs_max = 256;

  static constexpr declaration declared{
    .id = feature_table(61),
    .name = "kept_unread",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({.name = "answered_to", .most = UINT32_MAX}, x.answered_to);
    f({.name = "runs",
       .holds = content::plain,
       .most = runs_max * run_bytes_max},
      x.runs);
  }
};

} // namespace jindou::keyed
