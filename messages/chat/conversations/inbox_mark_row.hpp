#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// Says that a user has archived a chat or marked it as unread. Each mark has
/// the sequence number that ends it, so a new message needs no write for each
/// member. The row exists only with its conversation, which limits the number.
struct inbox_mark_row {
  std::string uid;
  /// The stored id.
  channel_key channel;
  /// The message that brings the chat back unless it is muted, or 0.
  message_seq archived_until = 0;
  /// The message whose reading ends the unread mark, or 0.
  message_seq unread_until = 0;

  static constexpr declaration declared{
    .id = feature_table(56),
    .name = "inbox_mark",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = sixth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"archived_until_seq"}, x.archived_until);
    f({"unread_until_seq"}, x.unread_until);
  }

  bool operator==(const inbox_mark_row&) const = default;
};

} // namespace jindou::keyed
