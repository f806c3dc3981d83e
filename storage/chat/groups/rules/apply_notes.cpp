#include "storage/chat/groups/rules/apply_notes.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/groups/rules/apply_group_put.hpp"
#include "storage/chat/groups/rules/membership_periods.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/applying.hpp"
#include "storage/state/rules/pending_changes.hpp"

#include <algorithm>
#include <concepts>
#include <iterator>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::staff_row;

/// True if the channel has no record, no list and no visible message.
bool is_unused_channel(const channel* x) {
  using namespace command::channel_flags;
  return x == nullptr
         || ((x->row.flags & ~(was_erased | erasing | has_lifetimes)) == 0
             && x->row.counts == decltype(x->row.counts){}
             && x->head.last_seq <= x->row.hidden_to);
}

bool is_about_description(command::op x) {
  return command::is_one_of<command::profile_put, command::labels_put>(x);
}

/// True if `x` adds to or removes from a deny list. Such a command can count no
/// change, and still turn a silence into an exclusion.
bool names_deny_list(const command::any& x) {
  const auto* add = std::get_if<command::members_add>(&x);
  const auto* remove = std::get_if<command::members_remove>(&x);
  return (add != nullptr && add->list == command::list::deny)
         || (remove != nullptr && remove->list == command::list::deny);
}

/// True if the deny list of a ticket applies to its notes.
bool notes_obey_deny_list(const state& in) {
  return in.mark().feature_level >= ninth_feature_level;
}

/// The lock marks a push and the row of an older client, in every language.
std::string name_of_notes(const channel_key& ticket, const std::string& name) {
  auto res = "\xf0\x9f\x94\x92 " + (name.empty() ? ticket.id : name);
  shorten_name(res);
  return res;
}

} // namespace

const channel_key* group_changed_by(const command::any& x) {
  const auto code = command::op_of(x);
  const auto changes
    = command::traits_of(code).notifies == command::notifies::channel
      || is_about_description(code)
      || command::is_one_of<command::role_put, command::group_rules_put,
                            command::alerts_put>(code);
  const auto channel_of = []<class Command>(const Command& cmd) {
    if constexpr (waits_for_erasure<Command>)
      return &cmd.channel;
    else
      return static_cast<const channel_key*>(nullptr);
  };
  const auto* res = changes ? std::visit(channel_of, x) : nullptr;
  return res != nullptr && res->type == channel_type::group ? res : nullptr;
}

bool is_kept_for_notes(const state& in, std::uint8_t type, std::string_view id,
                       const channel* stored) {
  return in.mark().feature_level >= eighth_feature_level
         && is_unused_channel(stored) && !ticket_of_notes(type, id).empty();
}

result<errc> objection_to_notes(state& in, const channel_key& ticket) {
  namespace flags = command::channel_flags;
  const auto notes = notes_channel_of(ticket);
  TRY(found, in.channels().find(notes.type, notes.id));
  if (found == nullptr)
    return result<errc>{errc::none};
  if (flags::is_erasing(found->row.flags))
    return errc::group_erasing;
  return is_unused_channel(found) || (found->row.flags & flags::notes) != 0
           ? errc::none
           : errc::not_allowed;
}

// -- the commands of others ---------------------------------------------------

result<void> notes_rules::prepare(const command::any& x) {
  if (state_.mark().feature_level < eighth_feature_level)
    return {};
  if (const auto* erase = std::get_if<command::group_erase>(&x))
    return prepare_erasure(erase->channel);
  const auto* group = group_changed_by(x);
  if (group == nullptr || ticket_of_notes(*group).empty())
    return {};
  TRY(found, state_.channels().find(group->type, group->id));
  const auto is_reserved
    = is_unused_channel(found)
      || (found->row.flags & command::channel_flags::notes) != 0;
  return is_reserved ? refuse(errc::reserved_for_notes) : result<void>{};
}

result<void> notes_rules::follow(const command::any& x) {
  const auto* ticket = state_.mark().feature_level >= eighth_feature_level
                         ? group_changed_by(x)
                         : nullptr;
  if (ticket == nullptr)
    return {};
  if (res_.changed == 0
      && !(notes_obey_deny_list(state_) && names_deny_list(x)))
    return {};
  TRY(flags, flags_of(*ticket));
  if ((flags & command::channel_flags::has_notes) == 0)
    return {};
  const auto notes = notes_channel_of(*ticket);
  const auto code = command::op_of(x);
  if (is_about_description(code))
    return copy_description(*ticket, notes);
  if (code == command::group_put::declared.code)
    TRY(copy_description(*ticket, notes));
  return follow_lists(*ticket, notes);
}

/// One entry erases both groups, so no crash can leave the notes to the next
/// ticket with that id. Each group has its own job.
result<void> notes_rules::prepare_erasure(const channel_key& erased) {
  TRY(flags, flags_of(erased));
  if (const auto id = ticket_of_notes(erased, flags); !id.empty()) {
    const channel_key ticket{erased.type, std::string{id}};
    state_.rows().drop<staff_row>(ticket);
    TRY(follow_lists(ticket, erased));
    TRY(raise_version(state_, head_, ticket));
    return set_flag(ticket, command::channel_flags::has_notes, false);
  }
  if ((flags & command::channel_flags::has_notes) == 0)
    return {};
  const command::group_erase notes{notes_channel_of(erased)};
  report({notes.channel});
  command::applied ignored;
  return group_erasure_rules{state_, head_, ignored, lists_}.on(notes);
}

// -- the staff ----------------------------------------------------------------

/// `follow` then changes the subscribers.
result<void> notes_rules::on(const command::staff_put& x) {
  const auto& ticket = x.channel;
  if (ticket.id.size() > command::staff_put::ticket_bytes_max)
    return refuse(errc::invalid_argument);
  TRY(found, state_.channels().find(ticket.type, ticket.id));
  auto uids = x.uids;
  std::erase(uids, "");
  const auto flags = found != nullptr ? found->row.flags : 0;
  res_.chan_no = found != nullptr ? found->row.chan_no : 0;
  if ((flags & command::channel_flags::has_notes) == 0) {
    if (uids.empty())
      return {};
    if (found == nullptr || ticket.type != channel_type::group
        || is_command_channel(ticket.id))
      return refuse(errc::not_found);
    TRY(create(ticket, notes_channel_of(ticket)));
    if (res_.error != errc::none)
      return {};
  }
  return replace_staff(ticket, std::move(uids));
}

result<void> notes_rules::create(const channel_key& ticket,
                                 const channel_key& notes) {
  namespace flags = command::channel_flags;
  TRY(found, lists_.find_or_make(notes));
  if (found == nullptr)
    return refuse(errc::unavailable);
  auto& row = found->row;
  if (flags::is_erasing(row.flags))
    return refuse(errc::group_erasing);
  if (!is_unused_channel(found))
    return refuse(errc::not_allowed);
  row.flags |= flags::exists | flags::notes;
  row.created = row.updated = head_.time;
  state_.channels().touch(*found);
  report({notes});
  TRY(set_flag(ticket, flags::has_notes, true));
  return copy_description(ticket, notes);
}

result<void> notes_rules::replace_staff(const channel_key& ticket,
                                        uid_list uids) {
  auto& rows = state_.rows();
  TRY(old, rows.list(rows_with<staff_row>(ticket)));
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  for (const auto& x : old)
    if (!std::ranges::binary_search(uids, x.uid)) {
      rows.drop<staff_row>(ticket, x.uid);
      ++res_.changed;
    }
  for (const auto& uid : uids)
    if (!std::ranges::binary_search(old, uid, {}, &staff_row::uid)) {
      rows.put(staff_row{ticket, uid});
      ++res_.changed;
    }
  return {};
}

// -- the subscribers of the notes ---------------------------------------------

namespace {

result<bool> has_ticket(state& in, const channel_row& ticket,
                        const std::string& uid) {
  TRY(place, place_of_reader(in, ticket, uid));
  const auto reads = place.subscribed || place.observer;
  if (!reads || !notes_obey_deny_list(in))
    return reads;
  TRY(shut_out, is_shut_out(in, ticket, uid));
  return !shut_out;
}

} // namespace

/// Returns the staff who have the ticket, sorted.
result<notes_rules::uid_list>
notes_rules::reading_staff(const channel_key& ticket) {
  TRY(staff, state_.rows().list(rows_with<staff_row>(ticket)));
  TRY(found, state_.channels().find(ticket.type, ticket.id));
  if (found == nullptr)
    return result<uid_list>{uid_list{}};
  uid_list res;
  for (auto& x : staff) {
    TRY(has_it, has_ticket(state_, found->row, x.uid));
    if (has_it)
      res.push_back(std::move(x.uid));
  }
  return res;
}

/// It compares whole lists, so it needs no knowledge of the command.
result<void> notes_rules::follow_lists(const channel_key& ticket,
                                       const channel_key& notes) {
  TRY(wanted, reading_staff(ticket));
  TRY(found, state_.channels().find(notes.type, notes.id));
  if (found == nullptr)
    return {};
  auto& to = *found;
  TRY(old,
      uids_on_list(state_.rows(), to.row.chan_no, command::list::subscriber));
  if (old == wanted)
    return {};
  subscriber_change x{.channel = notes, .last_seq = to.head.last_seq};
  std::ranges::set_difference(wanted, old, std::back_inserter(x.joining));
  std::ranges::set_difference(old, wanted, std::back_inserter(x.leaving));
  for (const auto* some : {&x.joining, &x.leaving})
    for (const auto& uid : *some)
      TRY(move_subscriber(to, ticket, uid, some == &x.joining));
  to.row.counts[static_cast<std::size_t>(command::list::subscriber)]
    = wanted.size();
  ++to.row.list_version;
  to.row.updated = head_.time;
  state_.channels().touch(to);
  report(std::move(x));
  // The position of a removal would tell former staff of later removals.
  return marks_.members(notes);
}

result<void> notes_rules::move_subscriber(channel& notes,
                                          const channel_key& ticket,
                                          const std::string& uid, bool joins) {
  constexpr auto list = command::list::subscriber;
  auto& rows = state_.rows();
  const auto& key = notes.row.key;
  TRY(old, rows.find<member_row>(notes.row.chan_no, list, uid));
  TRY(is_staff, rows.has<staff_row>(ticket, uid));
  membership_periods periods{state_, notes, list, head_.time};
  TRY(old ? periods.end(*old) : periods.begin({key, list, false, {}}, uid));
  if (joins) {
    rows.put(member_row{{uid, head_.time}, notes.row.chan_no, list});
  } else {
    rows.drop<member_row>(notes.row.chan_no, list, uid);
    marks_.observer(chat_change::kind::removal, key, uid);
  }
  if (is_staff)
    rows.put(staff_row{ticket, uid, notes.head.last_seq, head_.time});
  marks_.observer(chat_change::kind::profile, ticket, uid);
  return lists_.pending_.notes_changed(key, uid, joins);
}

// -- the other data of the notes ----------------------------------------------

/// With copies, no read of a name or of labels needs a case for notes.
result<void> notes_rules::copy_description(const channel_key& ticket,
                                           const channel_key& notes) {
  using keyed::group_labels_row;
  TRY(profile, state_.rows().find<keyed::profile_row>(ticket));
  TRY(labels, labels_of(state_.rows(), ticket));
  const auto from = profile.value_or(keyed::profile_row{});
  command::applied copied;
  table_rules tables{state_, head_, copied};
  TRY(tables.on(keyed::put_row(keyed::profile_row{
    notes, name_of_notes(ticket, from.name), {}, from.extra})));
  TRY(labels.empty()
        ? tables.on(keyed::drop_rows<group_labels_row>(notes))
        : tables.on(keyed::put_row(group_labels_row{notes, labels})));
  if (copied.changed == 0)
    return {};
  TRY(set_flag(notes, command::channel_flags::labelled, !labels.empty()));
  return marks_.profile(notes);
}

result<std::uint32_t> notes_rules::flags_of(const channel_key& x) {
  TRY(found, state_.channels().find(x.type, x.id));
  return found != nullptr ? found->row.flags : 0;
}

result<void> notes_rules::set_flag(const channel_key& of, std::uint32_t flag,
                                   bool on) {
  TRY(found, state_.channels().find(of.type, of.id));
  if (found == nullptr)
    return {};
  auto& flags = found->row.flags;
  flags = on ? flags | flag : flags & ~flag;
  state_.channels().touch(*found);
  return {};
}

/// The entry names only the ticket, so the applier must learn of this change.
void notes_rules::report(subscriber_change x) {
  lists_.channel_changed(x.channel);
  res_.changes_notes = true;
  x.index = head_.index;
  x.time = head_.time;
  state_.changed_notes = std::move(x);
}

} // namespace jindou::storage
