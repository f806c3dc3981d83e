#include "storage/state/rules/pending_changes.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/chat/groups/tables/group_tables.hpp"
#include "messages/chat/groups/tables/sanction_tables.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "messages/policy/read_rule.hpp"

#include <vector>

namespace jindou::storage {

using keyed::pending_change_row;
using keyed::pending_check;

namespace {

/// True if the subscribers and the deny list of the channel change
/// conversations.
bool lists_decide_conversations(const channel_key& x) {
  return x.type != channel_type::live && x.type != channel_type::person
         && !is_command_channel(x.id);
}

} // namespace

bool lists_all_subscribers(const channel_key& x) {
  return lists_decide_conversations(x) && x.type != channel_type::temp;
}

result<bool> is_shut_out(state& in, const channel_row& of,
                         const std::string& uid) {
  constexpr auto deny = command::list::deny;
  if (of.counts[static_cast<std::size_t>(deny)] == 0)
    return false;
  TRY(denied, in.rows().has<member_row>(of.chan_no, deny, uid));
  if (!denied || in.mark().feature_level < fifth_feature_level)
    return denied;
  TRY(silenced, in.rows().has<keyed::silenced_member_row>(of.key, uid));
  return !silenced;
}

bool pending_changes::are_kept() const {
  return state_.mark().feature_level >= fourth_feature_level;
}

bool pending_changes::keeps_silences() const {
  return state_.mark().feature_level >= fifth_feature_level;
}

void pending_changes::add(pending_check check, const channel_key& channel,
                          const std::string& uid) {
  if (are_kept())
    state_.rows().put(
      pending_change_row{head_.index, uid, channel, check, head_.time});
}

/// The repair before it has a conversation of about the same time, so the row
/// has the highest time.
result<void> pending_changes::on(const command::pending_put& x) {
  state_.rows().put(
    pending_change_row{head_.index, x.uid, x.channel, x.check, INT64_MAX});
  return {};
}

result<void> pending_changes::on(const command::pending_drop& x) {
  std::vector<std::uint64_t> positions;
  const auto collect = [&](row_values& row) {
    const auto at = static_cast<std::uint64_t>(std::get<std::int64_t>(row[0]));
    if (at > x.last)
      return false;
    if (positions.empty() || positions.back() != at)
      positions.push_back(at);
    return true;
  };
  const auto range
    = rows_with<pending_change_row>().from(x.first, std::string_view{});
  TRY(state_.rows().scan(range, collect));
  for (const auto at : positions)
    state_.rows().drop<pending_change_row>(at);
  return {};
}

void pending_changes::added(const command::members_add& by,
                            const std::string& uid) {
  using command::list;
  const auto& to = by.channel;
  const auto in_reset = by.reset || by.reset_id != 0;
  if (!lists_decide_conversations(to)) {
    if (to.type == channel_type::person && by.list == list::allow && !in_reset
        && uid != to.id)
      add(pending_check::friend_listed, to, uid);
  } else if (by.list == list::deny) {
    add(pending_check::unlisted, to, uid);
  } else if (by.list == list::subscriber
             && (lists_all_subscribers(to) || !in_reset)) {
    // A reset of a temporary channel can just name the next receivers.
    add(pending_check::subscriber_listed, to, uid);
  }
}

void pending_changes::silenced(const channel_key& in, const std::string& uid) {
  // The repair for the row of `added` would delete the member's conversation.
  state_.rows().drop<pending_change_row>(head_.index);
  if (keeps_silences())
    state_.rows().put(keyed::silenced_member_row{in, uid});
}

void pending_changes::named(const channel_key& in, command::list list,
                            const std::string& uid) {
  if (list != command::list::deny || in.type != channel_type::group)
    return;
  if (keeps_silences())
    state_.rows().drop<keyed::silenced_member_row>(in, uid);
  if (state_.mark().feature_level >= sixth_feature_level)
    state_.rows().drop<keyed::silence_by_user_row>(in, uid);
  if (state_.mark().feature_level >= eleventh_feature_level)
    state_.rows().drop<keyed::back_end_silence_row>(in, uid);
}

/// A removed subscriber needs no row, because reads skip the conversation.
void pending_changes::removed(const channel_key& from, command::list list,
                              const std::string& uid) {
  named(from, list, uid);
  if (list == command::list::deny && lists_decide_conversations(from))
    add(pending_check::reader_listed, from, uid);
}

/// The channel keeps no position of this removal. So the catch-up learns of it
/// only if the conversation is deleted.
void pending_changes::observer_removed(const channel_key& from,
                                       const std::string& uid) {
  add(pending_check::unlisted, from, uid);
}

result<void> pending_changes::notes_changed(const channel_key& notes,
                                            const std::string& uid,
                                            bool gains) {
  TRY(has_row, state_.rows().has<pending_change_row>(head_.index, uid));
  if (!has_row)
    add(gains ? pending_check::subscriber_listed : pending_check::unlisted,
        notes, uid);
  return {};
}

void pending_changes::alert_due(const channel_key& in, const std::string& uid) {
  add(pending_check::subscriber_listed, in, uid);
}

result<void> pending_changes::before_clear(const channel_row& of,
                                           command::list list) {
  if (list != command::list::deny || !are_kept())
    return {};
  TRY(uids, uids_on_list(state_.rows(), of.chan_no, list));
  for (const auto& uid : uids)
    removed(of.key, list, uid);
  return {};
}

void pending_changes::unlisted(const channel_key& channel,
                               const std::string& uid) {
  if (lists_all_subscribers(channel))
    add(pending_check::subscriber_listed, channel, uid);
}

/// The message is stored even if the group of the visitor has rejected the
/// conversation.
void pending_changes::first_message(const channel_key& channel) {
  if (channel.type != channel_type::customer_service
      || is_command_channel(channel.id))
    return;
  if (const auto uid = visitor_in(channel.type, channel.id); !uid.empty())
    add(pending_check::reader_listed, channel, std::string{uid});
}

void pending_changes::muted(const channel_key& channel,
                            const std::string& uid) {
  add(pending_check::mute_copied, channel, uid);
}

/// A new group has nothing to check.
result<void> pending_changes::request_sweep() {
  auto& rows = state_.rows();
  TRY(settings, rows.has<keyed::settings_row>());
  TRY(copies, rows.has<keyed::muted_row>());
  if (settings || copies || state_.mark().next_chan > 1)
    rows.put(pending_change_row{pending_change_row::sweep_position});
  return {};
}

/// It does not replace a sweep that is still due. The notes then follow a deny
/// list at the next change of their ticket's lists.
result<void> pending_changes::request_sweep_of_notes() {
  constexpr auto position = pending_change_row::sweep_position;
  auto& rows = state_.rows();
  TRY(has_staff, rows.has<keyed::staff_row>());
  TRY(is_due, rows.has<pending_change_row>(position));
  if (has_staff && !is_due)
    rows.put(pending_change_row{.position = position,
                                .check = pending_check::unlisted});
  return {};
}

} // namespace jindou::storage
