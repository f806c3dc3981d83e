#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// A file of another channel that a user has forwarded to `channel`. The
/// readers of `channel` get addresses for it. The daily limit of uploads also
/// limits these rows.
struct forwarded_file_row {
  channel_key channel;
  std::string key;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(36),
    .name = "forwarded_file",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "file_key", .holds = content::plain, .most = 128}, x.key);
    f({"uid", content::uid}, x.uid);
  }
};

} // namespace jindou::keyed
