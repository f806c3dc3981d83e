#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string>

namespace jindou::keyed {

/// Says whether the imported messages of a channel count as read. The row with
/// an empty uid applies to each user without a row. Reads apply this rule, so
/// the order of members, messages and read positions in an import is free.
struct imported_reading_row {
  channel_key channel;
  std::string uid = {};
  /// False if the import has given the user's read position.
  bool counts_as_read = true;

  static constexpr declaration declared{
    .id = feature_table(87),
    .name = "imported_reading",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"counts_as_read"}, x.counts_as_read);
  }
};

} // namespace jindou::keyed
