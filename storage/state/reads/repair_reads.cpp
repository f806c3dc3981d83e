#include "storage/state/reads/repair_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/groups/tables/group_tables.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/imports/imported_reads.hpp"
#include "storage/state/rules/pending_changes.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::pending_change_row;
using keyed::pending_check;
using change_list = std::vector<pending_change_row>;

// -- the rows of a page -------------------------------------------------------

result<change_list> next_pending(const fetch_repairs& what, state& in,
                                 repair_page& to) {
  TRY(sweep,
      in.rows().has<pending_change_row>(pending_change_row::sweep_position));
  to.needs_sweep = sweep;
  TRY(reversed, next_reversed_chats(in));
  to.reversed = std::move(reversed);
  auto res = in.rows().list(
    rows_with<pending_change_row>().after(what.after.number, what.after.uid),
    fetch_repairs::rows_max);
  TRY(res);
  std::erase_if(*res, [&](const auto& x) { return x.position > what.up_to; });
  to.more = res->size() == fetch_repairs::rows_max;
  if (!res->empty())
    to.next = {what.after.in, res->back().position, res->back().uid};
  return res;
}

/// Returns false if the subscribers of this channel need no check.
template <class Rows>
result<bool> add_subscriber_checks(state& in, chan_t chan_no,
                                   const Rows& subscribers, change_list& to) {
  if (subscribers.empty())
    return false;
  TRY(found, in.channels().find(chan_no));
  if (!found || !lists_all_subscribers(found->row.key))
    return false;
  for (const auto& x : subscribers)
    to.push_back({pending_change_row::sweep_position, x.uid, found->row.key,
                  pending_check::subscriber_listed});
  return true;
}

/// Each channel counts as a row, because most have no subscribers.
result<change_list> next_subscribers(state& in, repair_cursor& at) {
  change_list res;
  for (std::size_t n = 0; n + res.size() < fetch_repairs::rows_max; ++n) {
    if (at.number >= in.mark().next_chan) {
      at = {repair_cursor::stage::settings};
      break;
    }
    const auto chan_no = static_cast<chan_t>(at.number);
    const auto limit = fetch_repairs::rows_max - res.size();
    TRY(some, members_after(in.rows(), chan_no, command::list::subscriber,
                            at.uid, limit));
    TRY(wanted, add_subscriber_checks(in, chan_no, some, res));
    if (wanted && some.size() == limit)
      at.uid = some.back().uid;
    else
      at = {at.in, at.number + 1};
  }
  return res;
}

/// Finds the tickets whose deny list may be older than feature level 9. An
/// empty change of that list makes their notes follow it.
result<change_list> next_tickets(state& in, repair_page& to) {
  constexpr auto deny = command::list::deny;
  auto& number = to.next.number;
  const auto end = std::min<std::uint64_t>(number + fetch_repairs::rows_max,
                                           in.mark().next_chan);
  for (; number < end; ++number) {
    TRY(found, in.channels().find(static_cast<chan_t>(number)));
    if (found == nullptr)
      continue;
    const auto& row = found->row;
    if ((row.flags & command::channel_flags::has_notes) != 0
        && row.counts[static_cast<std::size_t>(deny)] != 0)
      to.repairs.push_back({data_owner::channel(row.key),
                            {command::members_remove{row.key, deny, {}}}});
  }
  to.more = number < in.mark().next_chan;
  return change_list{};
}

/// The row that has requested the sweep says what it checks.
result<change_list> next_channels(state& in, repair_page& to) {
  TRY(sweep, in.rows().find<pending_change_row>(
               pending_change_row::sweep_position, std::string_view{}));
  return sweep.value_or(pending_change_row{}).check == pending_check::unlisted
           ? next_tickets(in, to)
           : next_subscribers(in, to.next);
}

template <class Row>
result<change_list> mute_checks_of(const result<std::vector<Row>>& rows,
                                   repair_cursor& at) {
  TRY(rows);
  change_list res;
  for (const auto& x : *rows)
    res.push_back({pending_change_row::sweep_position, x.uid, x.channel,
                   pending_check::mute_copied});
  if (!res.empty())
    at = {at.in, 0, res.back().uid, res.back().channel};
  return res;
}

result<change_list> next_changes(const fetch_repairs& what, state& in,
                                 repair_page& to) {
  using stage = repair_cursor::stage;
  constexpr auto most = fetch_repairs::rows_max;
  auto& at = to.next = what.after;
  if (at.in == stage::pending)
    return next_pending(what, in, to);
  to.more = true;
  if (at.in == stage::members)
    return next_channels(in, to);
  if (at.in == stage::settings) {
    const auto rest
      = rows_with<keyed::settings_row>().after(at.uid, at.channel);
    auto res = mute_checks_of(in.rows().list(rest, most), at);
    if (res && res->size() < most)
      at = {stage::mute_copies};
    return res;
  }
  const auto rest = rows_with<keyed::muted_row>().after(at.channel, at.uid);
  auto res = mute_checks_of(in.rows().list(rest, most), at);
  to.more = res && res->size() == most;
  return res;
}

// -- the check of one row -----------------------------------------------------

/// Returns the last note from before `uid` gained them, and 0 for other groups.
result<message_seq> start_in_notes(state& in, const channel_key& group,
                                   const std::string& uid) {
  const channel_key ticket{group.type, std::string{ticket_of_notes(group)}};
  if (ticket.id.empty() || in.mark().feature_level < eighth_feature_level)
    return message_seq{0};
  TRY(row, in.rows().find<keyed::staff_row>(ticket, uid));
  return row.value_or(keyed::staff_row{}).after_seq;
}

/// Compares the two Raft groups of one change.
class change_check {
public:
  change_check(const pending_change_row& x, const state_of_owner& find)
      : x_(x), find_(find) {
    // nop
  }

  bool is_possible() const {
    return find_(user_) != nullptr && find_(channel_) != nullptr;
  }

  result<void> add_repair(std::vector<repair>& to) {
    if (x_.check == pending_check::mute_copied)
      return copy_mute(to);
    TRY(old, find_(user_)->rows().find<conversation_row>(x_.uid, chat()));
    if (x_.check != pending_check::unlisted)
      return old ? result<void>{} : open_conversation(to);
    // A later call can have created the conversation on purpose.
    if (!old || old->created >= x_.time)
      return {};
    TRY(stays, should_list());
    if (!stays)
      to.push_back(
        {user_, {command::conversations_drop{x_.channel, {x_.uid}}}});
    return {};
  }

private:
  channel_key chat() const {
    if (x_.check != pending_check::friend_listed)
      return x_.channel;
    return {channel_type::person, person_channel_id(x_.uid, x_.channel.id)};
  }

  /// Also sets `chan_no_`.
  result<bool> should_list() {
    using command::list;
    auto& in = *find_(channel_);
    TRY(found, in.channels().find(x_.channel.type, x_.channel.id));
    if (found == nullptr)
      return result<bool>{false};
    chan_no_ = found->row.chan_no;
    if (x_.check == pending_check::friend_listed)
      return in.rows().has<member_row>(chan_no_, list::allow, x_.uid);
    TRY(denied, is_shut_out(in, found->row, x_.uid));
    if (denied)
      return false;
    TRY(place, place_of_reader(in, found->row, x_.uid));
    if (x_.check == pending_check::subscriber_listed)
      return place.subscribed || place.observer;
    return may_read(x_.channel, x_.uid, place);
  }

  /// False if /import/conversations_remove may have removed the conversation.
  /// From feature level 3 on, a removal ends the user's catch-up cursors. An
  /// earlier one has left no trace, so the member must have joined later.
  result<bool> was_never_removed(bool has_join_row) const {
    TRY(removal, oldest_cursor_of(*find_(user_), x_.uid));
    if (removal != 0 || has_join_row)
      return removal == 0;
    // The first members of a channel have no such row at any level.
    auto& rows = find_(channel_)->rows();
    const auto imported = rows.has<moved_row>(chan_no_);
    const auto changes = rows.find<keyed::channel_change_row>(x_.channel);
    TRY(imported); // after both reads, to find all missing pages
    TRY(changes);
    return !*imported
           && changes->value_or(keyed::channel_change_row{}).members != 0;
  }

  /// Returns the read position of a new conversation.
  result<message_seq> first_position(const keyed::join_row& join) {
    TRY(observer,
        find_(channel_)->rows().find<keyed::observer_row>(x_.channel, x_.uid));
    TRY(gained, start_in_notes(*find_(channel_), x_.channel, x_.uid));
    return std::max(observer ? observer->after_seq : join.after_seq, gained);
  }

  result<void> open_conversation(std::vector<repair>& to) {
    TRY(wanted, should_list());
    if (!wanted)
      return {};
    command::conversation_put put{x_.uid, chat()};
    if (x_.check == pending_check::friend_listed) {
      to.push_back({user_, {put}});
      return {};
    }
    TRY(join,
        find_(channel_)->rows().find<keyed::join_row>(x_.channel, x_.uid));
    if (x_.position == pending_change_row::sweep_position) {
      TRY(lost, was_never_removed(join.has_value()));
      if (!lost)
        return {};
    }
    TRY(start, first_position(join.value_or(keyed::join_row{})));
    put.read_to = start;
    const command::pending_put again{x_.channel, x_.uid,
                                     pending_check::unlisted};
    to.push_back({user_, {put, again}});
    return {};
  }

  result<void> copy_mute(std::vector<repair>& to) {
    using keyed::muted_row;
    TRY(settings,
        find_(user_)->rows().find<keyed::settings_row>(x_.uid, x_.channel));
    TRY(copy, find_(channel_)->rows().has<muted_row>(x_.channel, x_.uid));
    if (copy == settings.value_or(keyed::settings_row{}).mute)
      return {};
    const command::pending_put again{x_.channel, x_.uid, x_.check};
    if (copy)
      to.push_back(
        {channel_, {keyed::drop_rows<muted_row>(x_.channel, x_.uid), again}});
    else
      to.push_back(
        {channel_, {keyed::put_row(muted_row{x_.channel, x_.uid}), again}});
    return {};
  }

  const pending_change_row& x_;
  const state_of_owner& find_;
  data_owner user_ = data_owner::user(x_.uid);
  data_owner channel_ = data_owner::channel(x_.channel);
  chan_t chan_no_ = 0;
};

/// The row of a ticket also stands for its notes. A `group_put` can take its
/// user out of the staff too.
result<void> add_repair_of_notes(pending_change_row x,
                                 const state_of_owner& find,
                                 std::vector<repair>& to) {
  if (x.channel.type != channel_type::group
      || x.check == pending_check::mute_copied)
    return {};
  auto& in = *find(data_owner::channel(x.channel));
  TRY(ticket, in.channels().find(x.channel.type, x.channel.id));
  if (ticket == nullptr)
    return {};
  if ((ticket->row.flags & command::channel_flags::has_notes) == 0)
    return {};
  TRY(is_staff, in.rows().has<keyed::staff_row>(x.channel, x.uid));
  x.channel = notes_channel_of(x.channel);
  x.check = is_staff && x.check != pending_check::unlisted
              ? pending_check::subscriber_listed
              : pending_check::unlisted;
  return change_check{x, find}.add_repair(to);
}

/// Like each repair, it leaves a row that takes a wrong conversation back.
result<void> add_due_alert(const pending_change_row& x,
                           const state_of_owner& find, repair_page& to) {
  auto& in = *find(data_owner::channel(x.channel));
  if (x.channel.type != channel_type::group
      || in.mark().feature_level < ninth_feature_level)
    return {};
  TRY(row, in.rows().find<keyed::due_alert_row>(x.channel, x.uid));
  if (row && row->position == x.position) {
    to.due_alerts.push_back(*std::move(row));
    const command::pending_put again{x.channel, x.uid, pending_check::unlisted};
    to.repairs.push_back({data_owner::user(x.uid), {again}});
  }
  return {};
}

} // namespace

result<repair_page> find_repairs(const fetch_repairs& what, state& own,
                                 const state_of_owner& find) {
  repair_page res;
  TRY(changes, next_changes(what, own, res));
  res.rows = changes.size();
  for (const auto& x : changes) {
    change_check check{x, find};
    if (!check.is_possible()) {
      res.skipped = true;
      continue;
    }
    TRY(check.add_repair(res.repairs));
    TRY(add_repair_of_notes(x, find, res.repairs));
    TRY(add_due_alert(x, find, res));
  }
  return res;
}

} // namespace jindou::storage
