#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The query that finds changes whose second step is missing.
namespace jindou {

/// The last row that a search for repairs has checked.
struct repair_cursor {
  /// The table that is searched. A sweep passes through the last three.
  enum class stage : std::uint8_t { pending, members, settings, mute_copies };

  stage in = stage::pending;
  /// The position of a pending change, or the number of a channel.
  std::uint64_t number = 0;
  std::string uid = {};
  channel_key channel = {};
};

/// The commands that finish one change, for the Raft group of `owner`.
struct repair {
  data_owner owner;
  command::sequence commands;
};

/// A step of the search for *reversed chats*. Below feature level 10, an import
/// could store a one-to-one chat with its two uids in the wrong order, where no
/// user can read it.
struct reversed_chats {
  /// The control value of a Raft group that says where the search continues.
  static constexpr std::string_view position_name = "reversed-chats";
  /// Each one delays the other repairs by several commits.
  static constexpr std::size_t chats_max = 4;

  std::vector<channel_key> chats;
  /// The position after this step. It is empty at the end.
  std::string next;
};

struct repair_page {
  std::vector<repair> repairs;
  /// The number of rows in this page, including those that need no repair.
  std::size_t rows = 0;
  /// True if a row was not checked, because it needs a group that is corrupt or
  /// not current.
  bool skipped = false;
  bool more = false;
  repair_cursor next;
  /// True if the group has data from before feature level 4 that no sweep has
  /// checked yet.
  bool needs_sweep = false;
  /// The announcements that the calls of these changes have not made.
  std::vector<keyed::due_alert_row> due_alerts = {};
  std::optional<reversed_chats> reversed = {};
};

/// Checks the next rows of a Raft group against the other groups. The applier
/// reads all of them at the same moment.
struct fetch_repairs {
  /// The applier checks this many rows in a few milliseconds.
  static constexpr std::size_t rows_max = 250;

  group_id group = 0;
  repair_cursor after;
  /// Pending changes after this log index are left out.
  std::uint64_t up_to = 0;
  /// For each group id, true if the caller has caught up in that group.
  std::vector<bool> current = {};
  reply_ptr<repair_page> answer = {};
};

} // namespace jindou
