#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>

namespace jindou::keyed {

/// What stays of an erased group or of its command channel. A channel with this
/// row has `channel_flags::was_erased`, so that no other one needs the lookup.
struct erased_group_row {
  channel_key channel;
  /// Counts the erasures. A client drops what it has of another generation.
  std::uint64_t generation = 0;
  /// The last message before the newest erasure.
  message_seq to_seq = 0;
  /// When that erasure began. Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(65),
    .name = "erased_group",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::never,
    .outlives_group = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"generation"}, x.generation);
    f({"to_seq"}, x.to_seq);
    f({"erased_at"}, x.time);
  }
};

} // namespace jindou::keyed
