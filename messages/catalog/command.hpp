#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/conversations/conversation_commands.hpp"
#include "messages/chat/conversations/inbox_commands.hpp"
#include "messages/chat/files/file_commands.hpp"
#include "messages/chat/files/upload_command.hpp"
#include "messages/chat/groups/commands/group_commands.hpp"
#include "messages/chat/groups/commands/group_erasure_commands.hpp"
#include "messages/chat/groups/commands/group_put_command.hpp"
#include "messages/chat/groups/commands/notes_command.hpp"
#include "messages/chat/groups/commands/observer_commands.hpp"
#include "messages/chat/groups/commands/sanction_commands.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/history/retention_commands.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/chat/imports/import_commands.hpp"
#include "messages/chat/invites/invite_commands.hpp"
#include "messages/chat/marks/marks_put.hpp"
#include "messages/chat/polls/poll_commands.hpp"
#include "messages/chat/push/push_commands.hpp"
#include "messages/chat/reactions/reaction_commands.hpp"
#include "messages/chat/reminders/reminders_put.hpp"
#include "messages/chat/reports/report_commands.hpp"
#include "messages/chat/threads/quote_commands.hpp"
#include "messages/chat/users/privacy_commands.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/pending_commands.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/tables/table_commands.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// Replicated commands: everything that can stand in the log. One struct each;
/// what apply decides, it decides from these bytes and the applied state alone.
/// `fields` is the layout of a body, for writing and for reading;
/// body_fields.hpp says what each kind of field takes.
namespace jindou::command {

/// Command codes; byte 13 of a record. Written to disk, never renumber.
/// Each one has a row in command_traits.hpp.
enum class op : std::uint8_t {
  append_message = 1,
  channel_put = 2,
  channel_disband = 3,
  members_add = 4,
  members_remove = 5,
  members_clear = 6,
  user_put = 7,
  device_put = 8,
  conversation_put = 9,
  conversation_drop = 10,
  control_put = 11,
  conversations_open = 12,
  conversation_read = 13,
  conversations_drop = 14,
  event_put = 15,
  messages_hide = 16,
  messages_remove = 17,
  message_expire = 18,
  log_trim = 19,
  message_edit = 20,
  messages_delete = 21,
  user_drop = 22,
  sender_drop = 23,
  control_drop = 24,
  table_put = 25,
  table_drop = 26,
  allowed_drop = 27,
  profile_put = 28,
  group_create = 29,
  group_add = 30,
  group_remove = 31,
  role_put = 32,
  settings_put = 33,
  upload_charge = 34,
  marks_put = 35,
  reaction_put = 36,
  reaction_drop = 37,
  flag_put = 38,
  pending_put = 39,
  pending_drop = 40,
  block_put = 41,
  contacts_charge = 42,
  report_put = 43,
  report_close = 44,
  report_expire = 45,
  group_join = 46,
  group_silence = 47,
  group_settings = 48,
  group_disband = 49,
  push_put = 50,
  push_claim = 51,
  push_drop = 52,
  hold_put = 53,
  holds_revoke = 54,
  holds_sweep = 55,
  report_file = 56,
  report_erase = 57,
  removal_keep = 58,
  invitations_charge = 59,
  push_options_put = 60,
  upload_refund = 61,
  uses_recount = 62,
  pin_put = 63,
  inbox_marks_put = 64,
  reminders_put = 65,
  group_rules_put = 66,
  draft_put = 67,
  observers_add = 68,
  observers_remove = 69,
  group_freeze = 70,
  labels_put = 71,
  group_erase = 72,
  group_erase_end = 73,
  staff_put = 74,
  alerts_put = 75,
  members_assign = 76,
  group_put = 77,
  announcements_put = 78,
  finality_put = 79,
  flags_put = 80,
  quote_put = 81,
  quote_drop = 82,
  import_extend = 83,
  invite_put = 84,
  invite_drop = 85,
  invite_join = 86,
  join_request_put = 87,
  join_request_end = 88,
  vote_put = 89,
  poll_close = 90,
  bar_put = 91,
  sanctions_keep = 92,
};

/// Makes or overwrites a channel record. With `only_if_missing` an existing
/// record keeps its flags.
struct channel_put {
  channel_key channel;
  std::uint32_t flags = 0;
  bool only_if_missing = false;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.flags).flag(x.only_if_missing);
  }

  bool operator==(const channel_put&) const = default;
};

/// Like `channel_put`, but changes only `flag`. See `after_change`.
struct flag_put {
  channel_key channel;
  std::uint32_t flag = 0;
  bool on = false;

  /// Returns the command that has the same effect on a record with `flags`.
  channel_put applied_to(std::uint32_t flags) const {
    return {channel, channel_flags::after_change(flags, flag, on)};
  }

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.flag).flag(x.on);
  }

  bool operator==(const flag_put&) const = default;
};

/// Sets the disband flag if a record exists.
struct channel_disband {
  channel_key channel;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel);
  }

  bool operator==(const channel_disband&) const = default;
};

/// Adds uids to a list; those on it stay as they are. With `reset` the list is
/// emptied first, in the same step.
/// Shape: at most `limits::uids_per_command_max` uids.
struct members_add {
  channel_key channel;
  command::list list = command::list::subscriber;
  bool reset = false;
  std::vector<std::string> uids;
  /// Names a reset of many commands, in each of them; 0: this one stands alone.
  /// Behind another reset of the list the rest is refused with `not_found`:
  /// two nodes that replace one list at once would leave a mixture.
  std::uint64_t reset_id = 0;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list).flag(x.reset).names(x.uids);
    f.trailing(x.reset_id);
  }

  bool operator==(const members_add&) const = default;
};

/// Removes uids from a list.
struct members_remove {
  channel_key channel;
  command::list list = command::list::subscriber;
  std::vector<std::string> uids;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list).names(x.uids);
  }

  bool operator==(const members_remove&) const = default;
};

/// Empties a list.
struct members_clear {
  channel_key channel;
  command::list list = command::list::subscriber;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list);
  }

  bool operator==(const members_clear&) const = default;
};

/// Makes a user record if it is missing.
struct user_put {
  std::string uid;
  std::string plugin_no;

  static void fields(auto& x, auto& f) {
    f.name(x.uid).name(x.plugin_no);
  }

  bool operator==(const user_put&) const = default;
};

/// Makes or overwrites the device record (uid, flag); makes the user, too.
struct device_put {
  std::string uid;
  std::uint8_t flag = 0;
  device_level level = device_level::slave;
  std::string token;

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.flag).up_to(x.level, device_level::master);
    f.value(x.token);
  }

  bool operator==(const device_put&) const = default;
};

/// Sets a named value of the control group (slot map, system accounts).
struct control_put {
  std::string name;
  std::string value;

  static void fields(auto& x, auto& f) {
    f.name(x.name).value(x.value);
  }

  bool operator==(const control_put&) const = default;
};

/// Applies an event to a stream of the message with that number.
/// Errors: `not_allowed` for a delta behind the end, `too_large` beyond the
///         bounds of a message, `not_found` if the message `owner_seq` is
///         hidden or has expired, `invalid_argument` for a wrong `offset`.
struct event_put {
  channel_key channel;
  std::string client_msg_no;
  event_effect effect = event_effect::record;
  stream_state event;
  /// These are only passed on to receivers.
  std::string sent_id;
  std::string from_uid;
  jindou::message_id message_id = 0;
  std::string payload;
  /// The sequence number of the message, or 0. It needs feature level 2.
  std::uint32_t owner_seq = 0;
  /// For a delta that appends, the bytes of text that must come before it. It
  /// is less than `UINT32_MAX`, and needs feature level 2.
  std::optional<std::uint32_t> offset = {};

  static void fields(auto& x, auto& f) {
    auto& e = x.event;
    f.channel(x.channel).name(x.client_msg_no);
    f.up_to(x.effect, event_effect::restore).name(e.key);
    f.up_to(e.status, stream_status::cancelled).number(e.end_reason);
    f.number(e.seq).name(e.event_id).name(e.event_type).name(e.visibility);
    f.number(e.occurred_at).name(e.error).value(e.snapshot).value(e.text);
    f.name(x.sent_id).name(x.from_uid).number(x.message_id).value(x.payload);
    f.trailing(x.owner_seq, x.offset);
  }

  bool operator==(const event_put&) const = default;
};

/// One of them, in the order of `op`. A struct can be declared ahead.
struct any
    : std::variant<
        append_message, channel_put, channel_disband, members_add,
        members_remove, members_clear, user_put, device_put, conversation_put,
        conversation_drop, control_put, conversations_open, conversation_read,
        conversations_drop, event_put, messages_hide, messages_remove,
        message_expire, log_trim, message_edit, messages_delete, user_drop,
        sender_drop, control_drop, table_put, table_drop, allowed_drop,
        profile_put, group_create, group_add, group_remove, role_put,
        settings_put, upload_charge, marks_put, reaction_put, reaction_drop,
        flag_put, pending_put, pending_drop, block_put, contacts_charge,
        report_put, report_close, report_expire, group_join, group_silence,
        group_settings, group_disband, push_put, push_claim, push_drop,
        hold_put, holds_revoke, holds_sweep, report_file, report_erase,
        removal_keep, invitations_charge, push_options_put, upload_refund,
        uses_recount, pin_put, inbox_marks_put, reminders_put, group_rules_put,
        draft_put, observers_add, observers_remove, group_freeze, labels_put,
        group_erase, group_erase_end, staff_put, alerts_put, members_assign,
        group_put, announcements_put, finality_put, flags_put, quote_put,
        quote_drop, import_extend, invite_put, invite_drop, invite_join,
        join_request_put, join_request_end, vote_put, poll_close, bar_put,
        sanctions_keep> {
  using variant::variant;

  any() = default;
  any& operator=(const any& other) = default;
  any& operator=(any&& other) = default;

  // Not inline, because each needs hundreds of template instances.
  any(const any& other);
  any(any&& other) noexcept;
  ~any();
};

/// The codes are 1 to this.
constexpr unsigned op_count = std::variant_size_v<any::variant>;

op op_of(const any& x);

/// Appends a record to `out`: a head with format, kind command and the op,
/// everything else zero until a raft host stamps it, then the body.
/// Errors: `errc::too_large`, then `out` is unchanged.
errc encode(const any& x, byte_vector& out);

/// Reads the command of a record. Views point into `rec`.
/// Errors: `errc::corrupt`.
result<any> decode(byte_span rec);

} // namespace jindou::command
