#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

namespace jindou::keyed {

/// What must hold in another Raft group after a change. The values are written
/// to disk, so never renumber them.
enum class pending_check : std::uint8_t {
  /// A subscriber who is not on the deny list has the conversation.
  subscriber_listed,
  /// The same for any user who may read the channel.
  reader_listed,
  /// A user who is on the deny list or may not read the channel has no
  /// conversation from before the change.
  unlisted,
  /// A user on the allow list of the channel (uid, person) has the conversation
  /// with that person.
  friend_listed,
  /// `muted_row` agrees with the user's settings.
  mute_copied,
  /// `subscriber_listed` and `mute_copied`, for all data of the Raft group.
  everything,
};

/// Notes that a change has a second step in another Raft group. The rule that
/// applies the first step writes the row, so no crash can separate them. The
/// leader deletes it within seconds, after it has checked the second step.
/// docs/design/two-step-writes.md explains the design.
struct pending_change_row {
  /// The `position` of the row with `pending_check::everything`.
  static constexpr std::uint64_t sweep_position = 0;

  /// The log index of the change.
  std::uint64_t position = 0;
  std::string uid = {};
  channel_key channel = {};
  pending_check check = pending_check::everything;
  /// The time of the change. Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(25),
    .name = "pending_change",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"position"}, x.position);
    // The export has the change itself, so it needs no copy of this row.
    f({"uid", content::other_uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "kind", .most = 5}, x.check);
    f({"changed_at"}, x.time);
  }
};

} // namespace jindou::keyed
