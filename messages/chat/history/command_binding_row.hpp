#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

namespace jindou::keyed {

/// Says from which command on `/message/sync` returns a command channel to a
/// user. Without a row, the dialect decides. It gives no right to read, and
/// only the back end writes it.
struct command_binding_row {
  /// The `after_seq` of a user who is not bound. No command comes after it.
  static constexpr message_seq unbound = UINT32_MAX;

  std::string uid;
  /// The stored id of the command channel.
  channel_key channel;
  /// The last command before the binding.
  message_seq after_seq = 0;

  static constexpr declaration declared{
    .id = feature_table(110),
    .name = "command_binding",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"after_seq"}, x.after_seq);
  }
};

} // namespace jindou::keyed
