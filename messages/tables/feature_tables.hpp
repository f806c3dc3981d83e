#pragma once

#include "messages/tables/catch_up_tables.hpp"
#include "messages/tables/command_tables.hpp"
#include "messages/tables/declaration.hpp"
#include "messages/tables/forwarded_file_row.hpp"
#include "messages/tables/group_tables.hpp"
#include "messages/tables/join_row.hpp"
#include "messages/tables/last_seen_row.hpp"
#include "messages/tables/pending_change_row.hpp"
#include "messages/tables/privacy_tables.hpp"
#include "messages/tables/push_tables.hpp"
#include "messages/tables/reaction_tables.hpp"
#include "messages/tables/receipt_tables.hpp"
#include "messages/tables/report_tables.hpp"
#include "messages/tables/social_tables.hpp"
#include "messages/tables/upload_row.hpp"

#include <array>
#include <span>

/// A *feature table* is a keyed table that needs no code of its own in the
/// store. The commands of `table_commands.hpp` write it, `fetch_rows` reads it,
/// and the export and the erasure of a user cover it.
namespace jindou::keyed {

/// True if the store can derive everything for a table. The assertions say what
/// is missing.
template <class Row>
constexpr bool is_complete() {
  constexpr auto& x = description_of<Row>;
  constexpr auto count = [](auto is) {
    return std::ranges::count_if(description_of<Row>.columns(), is);
  };
  static_assert(x.level >= 3, "feature tables exist from level 3 on");
  static_assert(x.owned_by == owner::user || x.owned_by == owner::channel
                  || x.owned_by == owner::group,
                "a user, a channel or the Raft group must own the rows");
  static_assert(count([](auto c) { return c.holds == content::uid; }) <= 1,
                "a row is the data of one user. Use content::other_uid");
  static_assert(count([](auto c) { return c.type == column_type::blob; }) == 0,
                "the export has no form for bytes. Use std::string");
  static_assert(count([](auto c) {
                  return c.type == column_type::text && !is_name(c.holds)
                         && c.most == column{}.most;
                }) == 0,
                "each text needs a limit in bytes: .most");
  static_assert(x.first_with(content::change_time) >= x.key_columns,
                "the time of a change cannot be a part of the key");
  static_assert(count([](auto c) { return c.since != 1; }) == 0,
                "a released table keeps its columns. Add another table");
  return true;
}

template <class... Rows>
struct table_list {
  template <class Row>
  static constexpr bool contains = (std::is_same_v<Row, Rows> || ...);

  static constexpr std::array<const description*, sizeof...(Rows)> all{
    &description_of<Rows>...};

  static_assert((is_complete<Rows>() && ...));
};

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
  push_changes_row>;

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
