#pragma once

#include "messages/catalog/command.hpp"
#include "messages/raft/feature_level.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

/// The table of all log commands. It says from which feature level on a command
/// exists, and what follows when it is applied, besides the change of the
/// state.
namespace jindou::command {

/// Whom the applier notifies of a command on every node, because they cache or
/// push the data that it changes.
enum class notifies : std::uint8_t { nobody, stream, revision, channel, user };

/// Says when the log entry of a command must not stay on the disk. The group
/// then trims its log past the entry, and each node erases the row.
enum class erased : std::uint8_t {
  never,
  /// A rejected entry can be a late copy of a removed message, or a late event
  /// of its stream.
  if_rejected,
  /// Whatever its result is, the entry holds a user's text that can be
  /// replaced, or it names the data that it removes.
  always,
};

/// Says whether a command can take a right away, as a ban or a removal does.
/// A restore to an earlier moment gives that right back, so it must list the
/// command (`storage/backup/restore/revoked_rights.cpp`).
enum class revokes : std::uint8_t { unstated, no, yes };

/// One row of the table.
struct traits {
  op code;
  /// The Raft host does not propose the command to a group below this level,
  /// and the replicas of such a group reject it.
  feature_level level;
  command::notifies notifies;
  command::erased erased;
  command::revokes revokes;
};

/// The rows, in the order of `op`. The level and the erasure of a released
/// command never change, because older programs compute the same state.
constexpr auto all_traits = std::to_array<traits>({
  // Whom a message notifies depends on its flags. The applier decides that.
  {op::append_message, 1, notifies::nobody, erased::if_rejected, revokes::no},
  {op::channel_put, 1, notifies::channel, erased::never, revokes::yes},
  {op::channel_disband, 1, notifies::channel, erased::never, revokes::yes},
  {op::members_add, 1, notifies::channel, erased::never, revokes::yes},
  {op::members_remove, 1, notifies::channel, erased::never, revokes::yes},
  {op::members_clear, 1, notifies::channel, erased::never, revokes::yes},
  {op::user_put, 1, notifies::user, erased::never, revokes::no},
  {op::device_put, 1, notifies::user, erased::never, revokes::yes},
  {op::conversation_put, 1, notifies::nobody, erased::never, revokes::no},
  {op::conversation_drop, 1, notifies::user, erased::never, revokes::no},
  {op::control_put, 1, notifies::nobody, erased::never, revokes::yes},
  {op::conversations_open, 1, notifies::nobody, erased::never, revokes::no},
  {op::conversation_read, 1, notifies::nobody, erased::never, revokes::no},
  {op::conversations_drop, 1, notifies::nobody, erased::never, revokes::no},
  {op::event_put, 1, notifies::stream, erased::if_rejected, revokes::no},
  {op::messages_hide, 1, notifies::revision, erased::never, revokes::yes},
  {op::messages_remove, 1, notifies::nobody, erased::never, revokes::no},
  {op::message_expire, 1, notifies::revision, erased::never, revokes::no},
  {op::log_trim, 1, notifies::nobody, erased::never, revokes::no},
  {op::message_edit, 2, notifies::revision, erased::always, revokes::no},
  {op::messages_delete, 2, notifies::revision, erased::always, revokes::no},
  {op::user_drop, 2, notifies::user, erased::always, revokes::no},
  {op::sender_drop, 2, notifies::nobody, erased::always, revokes::no},
  {op::control_drop, 2, notifies::nobody, erased::always, revokes::no},
  // Its rule also trims the log if it replaces a user's text.
  {op::table_put, 3, notifies::nobody, erased::if_rejected, revokes::yes},
  {op::table_drop, 3, notifies::nobody, erased::always, revokes::yes},
  {op::allowed_drop, 3, notifies::channel, erased::always, revokes::no},
  {op::profile_put, 3, notifies::nobody, erased::if_rejected, revokes::yes},
  {op::group_create, 3, notifies::channel, erased::if_rejected, revokes::no},
  {op::group_add, 3, notifies::channel, erased::never, revokes::no},
  {op::group_remove, 3, notifies::channel, erased::never, revokes::yes},
  {op::role_put, 3, notifies::nobody, erased::never, revokes::yes},
  {op::settings_put, 3, notifies::nobody, erased::if_rejected, revokes::no},
  {op::upload_charge, 3, notifies::nobody, erased::never, revokes::no},
  // Its rule asks for a trim now and then, to save disk space.
  {op::marks_put, 3, notifies::nobody, erased::never, revokes::no},
  {op::reaction_put, 3, notifies::nobody, erased::if_rejected, revokes::no},
  {op::reaction_drop, 3, notifies::nobody, erased::always, revokes::no},
  {op::flag_put, 4, notifies::channel, erased::never, revokes::yes},
  {op::pending_put, 4, notifies::nobody, erased::never, revokes::no},
  {op::pending_drop, 4, notifies::nobody, erased::never, revokes::no},
  {op::block_put, 4, notifies::channel, erased::never, revokes::yes},
  {op::contacts_charge, 4, notifies::nobody, erased::never, revokes::no},
  {op::report_put, 4, notifies::nobody, erased::always, revokes::no},
  {op::report_close, 4, notifies::nobody, erased::always, revokes::no},
  {op::report_expire, 4, notifies::nobody, erased::always, revokes::no},
  {op::group_join, 4, notifies::channel, erased::never, revokes::no},
  {op::group_silence, 4, notifies::channel, erased::never, revokes::yes},
  {op::group_settings, 4, notifies::channel, erased::never, revokes::yes},
  {op::group_disband, 4, notifies::channel, erased::never, revokes::yes},
  // The rules of these two also trim the log if they replace a text or a name.
  {op::push_put, 4, notifies::nobody, erased::if_rejected, revokes::no},
  {op::push_claim, 4, notifies::nobody, erased::if_rejected, revokes::no},
  {op::push_drop, 4, notifies::nobody, erased::always, revokes::no},
  {op::hold_put, 5, notifies::nobody, erased::never, revokes::no},
  {op::holds_revoke, 5, notifies::nobody, erased::never, revokes::no},
  {op::holds_sweep, 5, notifies::nobody, erased::never, revokes::no},
  {op::report_file, 5, notifies::nobody, erased::always, revokes::no},
  {op::report_erase, 5, notifies::nobody, erased::always, revokes::no},
  {op::removal_keep, 5, notifies::nobody, erased::always, revokes::no},
  {op::invitations_charge, 5, notifies::nobody, erased::never, revokes::no},
  {op::push_options_put, 5, notifies::nobody, erased::if_rejected, revokes::no},
  {op::upload_refund, 6, notifies::nobody, erased::never, revokes::no},
  {op::uses_recount, 6, notifies::nobody, erased::never, revokes::no},
  {op::pin_put, 6, notifies::nobody, erased::if_rejected, revokes::no},
  {op::inbox_marks_put, 6, notifies::nobody, erased::if_rejected, revokes::no},
  {op::reminders_put, 6, notifies::nobody, erased::never, revokes::no},
  {op::group_rules_put, 6, notifies::nobody, erased::never, revokes::yes},
  {op::draft_put, 6, notifies::nobody, erased::if_rejected, revokes::no},
  {op::observers_add, 7, notifies::channel, erased::never, revokes::yes},
  {op::observers_remove, 7, notifies::channel, erased::never, revokes::yes},
  {op::group_freeze, 7, notifies::channel, erased::never, revokes::yes},
  {op::labels_put, 7, notifies::nobody, erased::if_rejected, revokes::no},
  {op::group_erase, 7, notifies::channel, erased::always, revokes::yes},
  {op::group_erase_end, 7, notifies::channel, erased::always, revokes::no},
  {op::staff_put, 8, notifies::channel, erased::never, revokes::yes},
  {op::alerts_put, 8, notifies::nobody, erased::never, revokes::no},
  {op::members_assign, 8, notifies::channel, erased::never, revokes::no},
  {op::group_put, 9, notifies::channel, erased::if_rejected, revokes::yes},
  {op::announcements_put, 9, notifies::nobody, erased::never, revokes::no},
  {op::finality_put, 9, notifies::channel, erased::never, revokes::yes},
  {op::flags_put, 10, notifies::channel, erased::never, revokes::yes},
  {op::quote_put, 10, notifies::nobody, erased::never, revokes::no},
  // Its rule trims the log if the entry holds a message.
  {op::quote_drop, 10, notifies::revision, erased::never, revokes::no},
  {op::import_extend, 10, notifies::nobody, erased::never, revokes::no},
  {op::invite_put, 10, notifies::nobody, erased::never, revokes::no},
  {op::invite_drop, 10, notifies::nobody, erased::never, revokes::yes},
  {op::invite_join, 10, notifies::channel, erased::never, revokes::no},
  {op::join_request_put, 10, notifies::nobody, erased::never, revokes::no},
  {op::join_request_end, 10, notifies::channel, erased::never, revokes::yes},
  {op::vote_put, 10, notifies::nobody, erased::if_rejected, revokes::no},
  {op::poll_close, 10, notifies::nobody, erased::never, revokes::no},
  {op::bar_put, 11, notifies::nobody, erased::never, revokes::yes},
  {op::sanctions_keep, 11, notifies::nobody, erased::always, revokes::no},
});

/// The last command of each level that a release has, from the first level on.
constexpr std::array last_op_of_released_level{
  op::log_trim,        op::control_drop,     op::reaction_drop,
  op::push_drop,       op::push_options_put, op::draft_put,
  op::group_erase_end, op::members_assign,   op::finality_put,
  op::poll_close};

/// Returns the row of a command. Code 0 marks an entry that is no command. Any
/// other code without a row needs the newest level, because no release has it.
constexpr traits traits_of(op code) {
  const auto number = static_cast<std::size_t>(code);
  if (number != 0 && number <= all_traits.size())
    return all_traits[number - 1];
  return {code, number == 0 ? first_feature_level : newest_feature_level,
          notifies::nobody, erased::never, revokes::no};
}

/// The commands that a node still accepts while it rejects messages for lack of
/// disk space. They protect users or free space, and their entries are small.
/// This list is no part of the replicated state, so it can change.
constexpr auto essential_ops = std::to_array<op>({
  // Bans, logouts and the settings of the cluster.
  op::channel_put,
  op::flag_put,
  op::flags_put,
  op::block_put,
  op::user_put,
  op::device_put,
  op::control_put,
  op::table_put,
  op::report_close,
  op::push_drop,
  // Members, and the second steps of their changes.
  op::members_add,
  op::members_remove,
  op::members_clear,
  op::channel_disband,
  op::group_add,
  op::group_remove,
  op::observers_add,
  op::observers_remove,
  op::alerts_put,
  op::members_assign,
  op::staff_put,
  op::role_put,
  op::group_silence,
  op::bar_put,
  op::group_settings,
  op::group_rules_put,
  op::group_freeze,
  op::finality_put,
  op::labels_put,
  op::group_disband,
  op::invite_drop,
  op::group_put,
  op::announcements_put,
  op::conversation_put,
  op::conversations_open,
  op::conversations_drop,
  op::pending_put,
  op::pending_drop,
  // Recalls, purges, retention and erasures.
  op::messages_delete,
  op::messages_hide,
  op::messages_remove,
  op::message_expire,
  op::quote_put,
  op::quote_drop,
  op::log_trim,
  op::report_expire,
  op::reaction_drop,
  op::conversation_drop,
  op::user_drop,
  op::sender_drop,
  op::control_drop,
  op::table_drop,
  op::allowed_drop,
  op::holds_revoke,
  op::holds_sweep,
  op::uses_recount,
  op::report_erase,
  op::removal_keep,
  op::sanctions_keep,
  op::group_erase,
  op::group_erase_end,
});

/// True for one of `essential_ops`, and for an entry that is no command.
constexpr bool is_essential(op code) {
  return static_cast<int>(code) == 0
         || std::ranges::count(essential_ops, code) > 0;
}

/// True if each row has its place and the level that follows from its code.
consteval bool traits_fit_releases() {
  std::size_t number = 0;
  for (const auto& x : all_traits) {
    auto level = first_feature_level;
    for (auto last : last_op_of_released_level)
      level += x.code > last ? 1 : 0;
    if (static_cast<std::size_t>(x.code) != ++number || x.level != level
        || level > newest_feature_level)
      return false;
  }
  return true;
}

static_assert(all_traits.size() == op_count, "each command needs a row");
static_assert(std::ranges::count(all_traits, revokes::unstated,
                                 &traits::revokes)
                == 0,
              "each command must say whether it can take a right away");
static_assert(traits_fit_releases(),
              "the rows follow the order of op, and a new command needs a "
              "feature level that no release has");

} // namespace jindou::command
