#pragma once

#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

namespace jindou::keyed {

/// When the last connection of a user ended. From feature level 4 on, the first
/// login with a JWT adds a row with the time 0.
struct last_seen_row {
  std::string uid;
  /// Units: seconds since 1970.
  std::int64_t offline_s = 0;

  static constexpr declaration declared{
    .id = feature_table(22),
    .name = "last_seen",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"last_offline"}, x.offline_s);
  }
};

} // namespace jindou::keyed
