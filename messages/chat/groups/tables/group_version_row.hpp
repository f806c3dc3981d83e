#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou::keyed {

/// Rises with each entry that changes the record, the lists, the roles or the
/// description of a group. Messages leave it alone. A group without this row
/// has had no such change at feature level 9.
struct group_version_row {
  channel_key channel;
  std::uint64_t version = 0;

  /// Returns the version after an entry with this time. A counter would give a
  /// version to two states, if the store is restored from a backup.
  /// Units: ms since 1970.
  static constexpr std::uint64_t next(std::uint64_t old, std::uint64_t time) {
    return std::max({old + 1, time, std::uint64_t{2}});
  }

  static constexpr declaration declared{
    .id = feature_table(79),
    .name = "group_version",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = ninth_feature_level,
    .outlives_group = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"version"}, x.version);
  }
};

} // namespace jindou::keyed
