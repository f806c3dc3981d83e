#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// A public group to which a user has written without being a member. Such a
/// user has no conversation, by which a moderator's purge could find the group.
/// The entry of the message writes the row, so the group's Raft group has it.
struct watcher_chat_row {
  std::string uid;
  channel_key channel;

  static constexpr declaration declared{
    .id = feature_table(98),
    .name = "watcher_chat",
    .key_columns = 3,
    .owned_by = owner::group,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
  }
};

} // namespace jindou::keyed
