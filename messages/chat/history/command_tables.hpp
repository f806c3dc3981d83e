#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The tables that decide which commands of a channel with subscribers are due
/// for a user. Only the rules of `apply` write them.
namespace jindou::keyed {

/// One membership of a user who has left the channel at least once. A command
/// channel is in another Raft group than its subscribers, and the clocks of two
/// leaders can differ. So the bounds are versions of the channel's lists, and
/// each command has the version with which it was sent.
struct membership_row {
  /// A user keeps so many rows per channel. It is a part of the log format.
  static constexpr std::size_t kept_max = 64;

  channel_key channel;
  std::string uid;
  /// The first version that has the user. It is 0 for the first membership,
  /// which gets its row only when it ends.
  std::uint64_t from_version = 0;
  /// The first version without the user, or 0 for the current membership.
  std::uint64_t to_version = 0;
  /// Units: ms since 1970.
  std::uint64_t joined_at_ms = 0;
  std::uint64_t left_at_ms = 0;
  /// The `members_add::reset_id` that has ended the membership, or 0.
  std::uint64_t reset_id = 0;

  bool has_ended() const {
    return to_version != 0;
  }

  static constexpr declaration declared{
    .id = feature_table(23),
    .name = "membership_period",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"from_version"}, x.from_version);
    f({"to_version"}, x.to_version);
    f({"joined_at_ms"}, x.joined_at_ms);
    f({"left_at_ms"}, x.left_at_ms);
    f({"reset_id"}, x.reset_id);
  }
};

/// Consecutive commands that a user has acknowledged after a gap. A member who
/// returns has such a gap, so the read position cannot record the RECVACKs.
struct acknowledged_row {
  /// A user keeps so many rows per channel. It is a part of the log format.
  static constexpr std::size_t kept_max = 64;

  std::string uid;
  channel_key channel;
  message_seq first_seq = 0;
  message_seq last_seq = 0;

  static constexpr declaration declared{
    .id = feature_table(24),
    .name = "acknowledged_commands",
    .key_columns = 4,
    .owned_by = owner::user,
    .level = fourth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"first_seq"}, x.first_seq);
    f({"last_seq"}, x.last_seq);
  }
};

} // namespace jindou::keyed
