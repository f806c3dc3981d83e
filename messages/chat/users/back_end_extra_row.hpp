#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

namespace jindou::keyed {

/// Says that the back end has set the `extra` of a profile. No user can replace
/// it until the back end clears it.
struct back_end_extra_row {
  channel_key channel;

  static constexpr declaration declared{
    .id = feature_table(84),
    .name = "back_end_extra",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
  }
};

} // namespace jindou::keyed
