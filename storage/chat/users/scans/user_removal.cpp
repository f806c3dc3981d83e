#include "storage/chat/users/scans/user_removal.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/sanctions.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/wire/json/json_text.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/users/scans/user_rows.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

std::uint64_t size_of_list(const channel_row& of, command::list x) {
  return of.counts[static_cast<std::size_t>(x)];
}

std::vector<command::any> reset_own_channel(const channel_row& x) {
  using command::list;
  std::vector<command::any> res;
  for (auto which : {list::subscriber, list::deny, list::allow})
    if (size_of_list(x, which) > 0)
      res.emplace_back(command::members_clear{x.key, which});
  if (has_settings(x.flags))
    res.emplace_back(command::channel_put{x.key, 0});
  return res;
}

/// True if the user's conversation was created by the channel's first message.
bool opens_conversations_once(const user_channel& in, std::string_view uid) {
  const auto& key = in.stored.row.key;
  if (in.last_seq == 0 || is_command_channel(key.id))
    return false;
  return key.type == channel_type::customer_service
           ? visitor_of(key.id) == uid
           : key.type == channel_type::person && in.chat;
}

/// Below level 3, only the scan checks that the list keeps another entry.
command::any leave_allow_list(const channel_key& of, const std::string& uid,
                              feature_level level) {
  if (level >= third_feature_level)
    return command::allowed_drop{of, uid};
  return command::members_remove{of, command::list::allow, {uid}};
}

std::vector<command::any> leave_lists(const user_channel& in,
                                      const std::string& uid,
                                      feature_level level) {
  using command::list;
  using command::channel_flags::lost_conversations;
  const auto& row = in.stored.row;
  std::vector<command::any> res;
  // The user loses the notes of a ticket by leaving that ticket.
  if (in.subscribed && (row.flags & command::channel_flags::notes) == 0)
    res.emplace_back(command::members_remove{row.key, list::subscriber, {uid}});
  // An empty allow list would open a group to all of its subscribers, and the
  // agent chats of a user to everybody.
  if (in.allowed && size_of_list(row, list::allow) > 1)
    res.push_back(leave_allow_list(row.key, uid, level));
  if (opens_conversations_once(in, uid)
      && (row.flags & lost_conversations) == 0)
    res.emplace_back(command::channel_put{row.key, lost_conversations});
  return res;
}

template <class... Rows>
bool is_table_of(const keyed::description& x) {
  return ((x.id == Rows::declared.id) || ...);
}

/// True if `sanctions_keep` must decide about the rows of a table.
bool needs_keeping(const keyed::description& x, bool keeps_bans) {
  using namespace keyed;
  using policy::sanction;
  if (is_table_of<barred_row, back_end_bar_row>(x))
    return outlasts_erasure(sanction::bar, keeps_bans);
  if (is_table_of<join_request_row>(x))
    return outlasts_erasure(sanction::decline, keeps_bans);
  return is_table_of<removed_member_row, membership_row, own_move_row>(x)
         && outlasts_erasure(sanction::removal, keeps_bans);
}

} // namespace

result<removal_step> user_removal::step() {
  removal_step res;
  TRY(scan_.step([&] {
    if (stage_ == stage::account)
      drop_account(res);
    if (stage_ == stage::channels)
      visit_channels(res);
    if (stage_ == stage::tables)
      drop_rows(res);
    if (stage_ == stage::notes)
      drop_notes(res);
  }));
  return res;
}

bool user_removal::is_full(const removal_step& x) const {
  return x.is_full() || scan_.exhausted();
}

void user_removal::drop_account(removal_step& out) {
  if (scan_.or_absent(scan_.rows().has<user_row>(scan_.uid())))
    out.commands.emplace_back(command::user_drop{scan_.uid()});
  auto synced = std::string{synced_note_prefix} + scan_.uid();
  if (scan_.or_absent(scan_.rows().has<control_row>(synced)))
    out.commands.emplace_back(command::control_drop{std::move(synced)});
  stage_ = stage::channels;
}

void user_removal::visit_channels(removal_step& out) {
  while (!is_full(out)) {
    const auto before = chan_no_;
    auto in = scan_.next_channel(chan_no_);
    if (chan_no_ != before)
      seq_ = 0;
    if (!in || !delete_messages(*in, out))
      break;
    leave_channel(*in, out);
    ++chan_no_;
    seq_ = 0;
  }
  if (scan_.past_channels(chan_no_))
    stage_ = stage::tables;
}

/// Returns true if the channel is finished. Hidden messages are deleted too,
/// because their removal would wait for the webhooks. The order is ascending,
/// which `sender_drop` relies on.
bool user_removal::delete_messages(user_channel& in, removal_step& out) {
  const auto& row = in.stored.row;
  if (!first_round_ && in.chat && row.removed_to + row.expired == in.last_seq)
    return true;
  seq_ = std::max<message_seq>(seq_, row.removed_to);
  while (seq_ < in.last_relevant && !is_full(out))
    if (auto x = scan_.message(in, ++seq_);
        x && !(x->deleted && x->body.from_uid.empty()))
      out.add_deletion(row.key, *x, scan_.shares_streams(in, *x),
                       scan_.level() >= eleventh_feature_level
                         && lifetimes_.has_ended(*x));
  return seq_ >= in.last_relevant;
}

void user_removal::leave_channel(const user_channel& in,
                                 removal_step& out) const {
  const auto& row = in.stored.row;
  const auto before = out.commands.size();
  if (in.has_sender_row)
    out.commands.emplace_back(command::sender_drop{row.key, scan_.uid()});
  // A purge also deletes the streams that belong to no stored message.
  const auto purges = in.chat && (first_round_ || row.hidden_to < in.last_seq);
  if (purges)
    out.commands.emplace_back(command::messages_hide{row.key, 0, {}});
  // The purge writes this row. Finding it later would take another round.
  if (purges && scan_.level() >= third_feature_level)
    out.commands.emplace_back(
      keyed::drop_rows<keyed::channel_change_row>(row.key));
  auto changes = in.own ? reset_own_channel(row)
                        : leave_lists(in, scan_.uid(), scan_.level());
  out.rows += out.commands.size() - before + changes.size();
  if (!changes.empty())
    out.changes.push_back({row.key, std::move(changes)});
}

/// Searches the conversations and then each feature table. It reads most of
/// them whole. For example, a peer can have a conversation with the user
/// although their chat has no message.
void user_removal::drop_rows(removal_step& out) {
  const auto tables = tables_with_users();
  for (; tables_done_ < tables.size(); ++tables_done_, rows_left_.reset())
    if (is_full(out) || !drop_rows_of(*tables[tables_done_], out))
      return;
  stage_ = may_have_notes_ ? stage::notes : stage::finished;
}

/// The deny list keeps the uid of a silenced user, so the rows that describe
/// that entry stay too.
bool user_removal::is_removed(const keyed::description& from,
                              const row_values& row) const {
  using namespace keyed;
  if (const auto hash = kept_hash_in(from, row);
      !hash.empty() && !kept_.keeps_removals && hash == user_hash_)
    return true;
  if (is_table_of<silenced_member_row, silence_by_user_row,
                  back_end_silence_row>(from)
      && outlasts_erasure(policy::sanction::silence, kept_.keeps_removals))
    return false;
  return names_user(from, row, scan_.uid());
}

/// The replicas decide what stays, because a report can be closed at any time.
command::any user_removal::removal_of(const keyed::description& from,
                                      const row_values& row) const {
  if (kept_.keeps_reports
      && (from.id == keyed::report_part_row::declared.id
          || from.id == keyed::report_copy_row::declared.id
          || from.id == keyed::kept_subject_row::declared.id))
    return command::report_erase{std::get<std::string>(row[0]), scan_.uid()};
  if (scan_.level() >= eleventh_feature_level
      && needs_keeping(from, kept_.keeps_removals))
    if (auto group = keyed::channel_in(row, 1);
        group.type == channel_type::group)
      return command::sanctions_keep{std::move(group), scan_.uid(), started_};
  if (kept_.keeps_removals && from.id == keyed::removed_member_row::declared.id)
    return command::removal_keep{keyed::channel_in(row, 1), scan_.uid(),
                                 started_};
  return plain_removal_of(from, row);
}

/// Returns true if the table is finished.
bool user_removal::drop_rows_of(const keyed::description& of,
                                removal_step& out) {
  auto drop = [&](const row_values& row) {
    if (!is_removed(of, row))
      return !is_full(out);
    ++out.rows;
    // The actor of a group caches its deny list and its observers.
    if (is_table_of<keyed::silenced_member_row>(of)) {
      const auto group = keyed::channel_in(row, 1);
      out.changes.push_back(
        {group, {command::group_silence{group, {}, scan_.uid(), false}}});
    }
    if (of.id == keyed::observer_row::declared.id) {
      const auto group = keyed::channel_in(row, 1);
      out.changes.push_back(
        {group, {command::observers_remove{group, {scan_.uid()}}}});
    } else {
      out.commands.push_back(removal_of(of, row));
    }
    return !is_full(out);
  };
  if (!found_rows_ || is_found_by_key(of)) {
    if (!rows_left_)
      rows_left_ = rows_to_search(of, scan_.uid());
    return scan_.visit_rows(*rows_left_, drop);
  }
  auto [i, end] = found_rows_->equal_range(&of);
  for (; i != end && !is_full(out); i = found_rows_->erase(i)) {
    row_range one{&of, i->second, of.key_columns};
    scan_.visit_rows(one, drop);
  }
  return i == end;
}

void user_removal::drop_notes(removal_step& out) {
  const auto sender
    = std::string{stream_note_sender} + wire::json_string(scan_.uid());
  auto past_notes = false;
  auto drop = [&](const row_values& row) {
    const auto& name = std::get<std::string>(row[0]);
    past_notes = !name.starts_with(stream_note_prefix);
    scan_.count_reads(1);
    if (!past_notes
        && as_text(std::get<byte_vector>(row[1])).find(sender)
             != std::string_view::npos) {
      out.commands.emplace_back(command::control_drop{name});
      ++out.rows;
    }
    return !past_notes && !is_full(out);
  };
  if (!is_full(out) && (scan_.visit_rows(notes_left_, drop) || past_notes))
    stage_ = stage::finished;
}

} // namespace jindou::storage
