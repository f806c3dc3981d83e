#pragma once

#include "messages/chat/conversations/activation.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/chat/conversations/catch_up_tables.hpp"
#include "messages/chat/conversations/inbox_mark_row.hpp"
#include "messages/chat/conversations/kept_unread_row.hpp"
#include "messages/chat/conversations/line_run_row.hpp"
#include "messages/chat/conversations/mention_tables.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/chat/files/file_tables.hpp"
#include "messages/chat/files/forwarded_file_row.hpp"
#include "messages/chat/files/upload_row.hpp"
#include "messages/chat/groups/send_ban.hpp"
#include "messages/chat/groups/tables/barred_row.hpp"
#include "messages/chat/groups/tables/erased_group_row.hpp"
#include "messages/chat/groups/tables/group_labels_row.hpp"
#include "messages/chat/groups/tables/group_tables.hpp"
#include "messages/chat/groups/tables/group_version_row.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/chat/groups/tables/sanction_tables.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "messages/chat/groups/tables/watcher_chat_row.hpp"
#include "messages/chat/history/change_author_row.hpp"
#include "messages/chat/history/command_binding_row.hpp"
#include "messages/chat/history/command_tables.hpp"
#include "messages/chat/imports/imported_reading_row.hpp"
#include "messages/chat/invites/invite_tables.hpp"
#include "messages/chat/marks/receipt_tables.hpp"
#include "messages/chat/pins/pin_tables.hpp"
#include "messages/chat/polls/poll_tables.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "messages/chat/reminders/reminder_tables.hpp"
#include "messages/chat/reports/evidence_tables.hpp"
#include "messages/chat/reports/report_tables.hpp"
#include "messages/chat/streams/answer_tables.hpp"
#include "messages/chat/streams/event_ids_row.hpp"
#include "messages/chat/threads/card_tables.hpp"
#include "messages/chat/threads/quote_tables.hpp"
#include "messages/chat/threads/thread_tables.hpp"
#include "messages/chat/users/back_end_extra_row.hpp"
#include "messages/chat/users/device_tokens.hpp"
#include "messages/chat/users/privacy_tables.hpp"
#include "messages/chat/users/profile_row.hpp"
#include "messages/tables/declaration.hpp"
#include "messages/tables/pending_change_row.hpp"

#include <array>
#include <cstddef>
#include <span>

/// A *feature table* is a keyed table that needs no code of its own in the
/// store. The commands of `table_commands.hpp` write it, `fetch_rows` reads it,
/// and the export and the erasure of a user cover it.
namespace jindou::keyed {

template <class... Rows>
struct table_list {
  static constexpr std::size_t size = sizeof...(Rows);

  template <class Row>
  static constexpr bool contains = (std::is_same_v<Row, Rows> || ...);
};

/// The descriptions of the tables in a `table_list`. They take seconds to
/// compile, so most code uses `all_feature_tables`.
template <class... Rows>
constexpr auto descriptions_of(table_list<Rows...>) {
  return std::array{&description_of<Rows>...};
}

/// All feature tables, in the order of their numbers. Include the header of a
/// new one above, and append its row struct here.
using feature_tables = table_list<
  channel_change_row, conversation_change_row, left_chat_row,
  finished_stream_row, stream_change_row, join_row, profile_row, user_group_row,
  role_row, created_group_row, settings_row, muted_row, channel_event_row,
  upload_row, receipt_row, receipt_change_row, reaction_state_row, reaction_row,
  reaction_feed_row, reaction_count_row, mention_row, mentioned_user_row,
  last_seen_row, membership_row, acknowledged_row, pending_change_row,
  blocked_group_row, privacy_row, new_contact_row, report_row, report_list_row,
  filed_report_row, report_part_row, daily_reports_row, removed_member_row,
  successor_row, forwarded_file_row, push_registration_row, push_owner_row,
  push_changes_row, silenced_member_row, file_hold_row, file_use_row,
  file_due_row, file_totals_row, report_copy_row, kept_subject_row,
  group_creator_row, kept_removal_row, invitation_rule_row, invitation_row,
  push_options_row, unheld_uses_row, line_run_row, pin_state_row, pin_row,
  inbox_mark_row, reminder_row, reminder_due_row, group_rules_row,
  silence_by_user_row, kept_unread_row, draft_reply_row, observer_row,
  group_labels_row, erased_group_row, thread_reply_row, thread_row,
  reply_root_row, first_press_row, card_row, card_clue_row, press_row,
  outdated_press_row, promotion_row, alert_row, announcement_row, press_run_row,
  staff_row, group_version_row, due_alert_row, card_terms_row, card_edit_row,
  change_author_row, back_end_extra_row, quote_row, stale_quotes_row,
  imported_reading_row, invite_row, join_request_row, own_move_row,
  slow_mode_row, poll_row, vote_row, poll_list_row, emoji_total_row,
  emoji_rank_row, barred_row, watcher_chat_row, back_end_bar_row,
  back_end_silence_row, kept_bar_row, kept_exclusion_row, lifted_bans_row,
  invite_bans_row, answer_row, answer_list_row, stream_start_row,
  activation_row, activation_order_row, command_binding_row, event_ids_row,
  device_token_row, revoked_device_row, push_device_row, send_ban_row>;

template <class Row>
constexpr bool is_feature_table = feature_tables::contains<Row>;

/// Returns the descriptions of `feature_tables`.
std::span<const description* const> all_feature_tables();

/// Returns null if no feature table has that number.
const description* find_feature_table(table id);

/// Appends tables that exist only in a test program.
/// Shape: call it before `main` begins.
void add_tables_of_test(std::span<const description* const> more);

} // namespace jindou::keyed
