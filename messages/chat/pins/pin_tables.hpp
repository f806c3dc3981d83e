#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of pinned messages. The rules of `apply` write them, and
/// delete a pin together with its message.
namespace jindou::keyed {

/// A channel has this row from its first pin on. So one lookup shows that it
/// has no pins.
struct pin_state_row {
  channel_key channel;
  /// It rises with each change of the pins, and each edit of their messages.
  std::uint64_t version = 0;
  /// The log index of that change, for the catch-up.
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(54),
    .name = "pin_state",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
    .outlives_group = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"version"}, x.version);
    f({"position"}, x.position);
  }
};

/// A pinned message.
struct pin_row {
  /// Every replica applies this limit, so it must never change.
  static constexpr std::size_t per_channel_max = 20;

  channel_key channel;
  message_seq seq = 0;
  jindou::message_id message_id = 0;
  /// The user who has pinned it. It is empty for the back end.
  std::string uid = {};
  /// Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(55),
    .name = "pinned_message",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
    .goes_at = message_stage::hiding,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"message_id"}, x.message_id);
    f({"uid", content::uid}, x.uid);
    f({"created_at", content::change_time}, x.time);
  }
};

} // namespace jindou::keyed
