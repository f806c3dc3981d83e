#pragma once

#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

namespace jindou::keyed {

/// The upload addresses that a user got on the last day with an upload.
struct upload_row {
  std::string uid;
  /// Units: days since 1970, in UTC.
  std::uint64_t day = 0;
  std::uint64_t bytes = 0;
  std::uint64_t uploads = 0;

  static constexpr declaration declared{
    .id = feature_table(13),
    .name = "daily_uploads",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"day"}, x.day);
    f({"bytes"}, x.bytes);
    f({"uploads"}, x.uploads);
  }
};

} // namespace jindou::keyed
