#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace jindou::keyed {

/// An *observer* reads a group without being seen, counted or notified. It is
/// not among the subscribers, so code that does not know this table cannot
/// reveal it. A group with such rows has `channel_flags::observed`.
struct observer_row {
  /// The limit of one group. Replicas apply it, so it cannot change.
  static constexpr std::size_t observers_max = 500;

  channel_key channel;
  std::string uid;
  /// As in `join_row`. A user who moves between the members and the observers
  /// takes both values along.
  message_seq after_seq = 0;
  std::uint64_t joined_at_ms = 0;
  /// The log index of the entry that has made the row, or of a later switch of
  /// `alert_observers`, for the catch-up.
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(63),
    .name = "observer",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"after_seq"}, x.after_seq);
    f({"joined_at_ms"}, x.joined_at_ms);
    f({.name = "position", .is_exported = false}, x.position);
  }
};

/// When an observer last became a member. The `join_row` then still has the
/// start of the observation, which plain members must not learn. So for them
/// the later of the two rows counts, and this one can outlive the membership.
struct promotion_row {
  channel_key channel;
  std::string uid;
  /// As in `join_row`.
  message_seq after_seq = 0;
  std::uint64_t joined_at_ms = 0;

  static constexpr declaration declared{
    .id = feature_table(74),
    .name = "promotion",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    // The export already has the time of the membership.
    f({"uid", content::other_uid}, x.uid);
    f({"after_seq"}, x.after_seq);
    f({"joined_at_ms"}, x.joined_at_ms);
  }
};

} // namespace jindou::keyed
