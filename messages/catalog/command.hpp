#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/conversations/activation.hpp"
#include "messages/chat/conversations/conversation_commands.hpp"
#include "messages/chat/conversations/inbox_commands.hpp"
#include "messages/chat/conversations/settings_commands.hpp"
#include "messages/chat/files/file_commands.hpp"
#include "messages/chat/files/upload_command.hpp"
#include "messages/chat/groups/commands/channel_commands.hpp"
#include "messages/chat/groups/commands/group_commands.hpp"
#include "messages/chat/groups/commands/group_erasure_commands.hpp"
#include "messages/chat/groups/commands/group_put_command.hpp"
#include "messages/chat/groups/commands/notes_command.hpp"
#include "messages/chat/groups/commands/observer_commands.hpp"
#include "messages/chat/groups/commands/sanction_commands.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/groups/send_ban.hpp"
#include "messages/chat/history/retention_commands.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/chat/imports/import_commands.hpp"
#include "messages/chat/invites/invite_commands.hpp"
#include "messages/chat/marks/marks_put.hpp"
#include "messages/chat/pins/pin_commands.hpp"
#include "messages/chat/polls/poll_commands.hpp"
#include "messages/chat/push/push_commands.hpp"
#include "messages/chat/reactions/reaction_commands.hpp"
#include "messages/chat/reminders/reminders_put.hpp"
#include "messages/chat/reports/report_commands.hpp"
#include "messages/chat/streams/stream_commands.hpp"
#include "messages/chat/threads/quote_commands.hpp"
#include "messages/chat/users/device_tokens.hpp"
#include "messages/chat/users/privacy_commands.hpp"
#include "messages/chat/users/profile_commands.hpp"
#include "messages/chat/users/user_commands.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/control_commands.hpp"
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

/// One of them, in the order of their codes. A struct can be declared ahead.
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
        sanctions_keep, activation_put,
        device_token_put, devices_log_out, send_ban_put> {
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
