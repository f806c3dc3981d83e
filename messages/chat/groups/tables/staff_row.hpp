#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace jindou::keyed {

/// A user of the staff of a ticket (`messages/basics/notes_id.hpp`). The
/// replicas make the user a subscriber of the notes while the user is a member
/// or an observer of the ticket. Only that subscription gives access.
struct staff_row {
  /// The limit of one ticket. Replicas apply it, so it cannot change.
  static constexpr std::size_t staff_max = 500;

  /// The ticket.
  channel_key channel;
  std::string uid;
  /// The last note when the user gained the notes. A new conversation has read
  /// up to it. It is no `join_row`, so that no option hides the earlier notes.
  message_seq after_seq = 0;
  /// The time of the entry with which the user last gained or lost the notes.
  /// Units: ms since 1970.
  std::uint64_t changed_at_ms = 0;

  static constexpr declaration declared{
    .id = feature_table(78),
    .name = "staff",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    // An export would show the notes to a user who cannot read the ticket.
    f({"uid", content::other_uid}, x.uid);
    f({"after_seq"}, x.after_seq);
    f({"changed_at_ms"}, x.changed_at_ms);
  }
};

} // namespace jindou::keyed
