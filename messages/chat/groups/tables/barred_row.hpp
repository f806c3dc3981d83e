#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// A user who may not watch a group, write to it as a watcher, join it or be
/// added. The row has no effect while the user is a member or an observer.
struct barred_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(97),
    .name = "barred_user",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .rows_per_owner_max = 1'000,
    .cached_by_channel = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
  }
};

} // namespace jindou::keyed
