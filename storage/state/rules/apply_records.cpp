#include "messages/basics/channel_flags.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/basics/try.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/conversations/apply_inbox_marks.hpp"
#include "storage/chat/groups/rules/apply_observers.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/groups/rules/join_positions.hpp"
#include "storage/chat/groups/rules/membership_periods.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>
#include <utility>

// Commands that change records and lists.

namespace jindou::storage {

namespace {

std::uint64_t& count_of(channel& x, command::list list) {
  return x.row.counts[static_cast<std::size_t>(list)];
}

std::uint64_t& reset_of(channel& x, command::list list) {
  return x.row.resets[static_cast<std::size_t>(list)];
}

/// True if the group changes its member list by compare-and-set. The level of
/// the group decides, because release 0.2.0 stores any value.
bool checks_list_version(const cut_row& mark) {
  JINDOU_MUTANT_POINT("level-from-program", return true);
  return mark.feature_level > first_feature_level;
}

/// True if `value` is a member list with the version after the stored one. A
/// stored value that is not a list counts as version 0.
result<bool> is_next_list(state& in, std::string_view value) {
  auto stored = control_value(in.rows(), member_list::name);
  if (!stored)
    return stored.error();
  auto before = *stored ? decode_member_list(as_bytes(**stored)) : nullptr;
  auto next = decode_member_list(as_bytes(value));
  return next && next->version == (before ? before->version : 0) + 1;
}

} // namespace

// -- channels and lists -------------------------------------------------------

result<channel*> applying::find_or_make(const channel_key& key) {
  auto found = state_.channels().find(key.type, key.id);
  if (!found || *found != nullptr)
    return found;
  if (state_.mark().next_chan > chan_no_max)
    return nullptr;
  return state_.channels().make(key, head_.time);
}

result<void> applying::on(const command::channel_put& x) {
  if (x.channel.id.empty())
    return refuse(errc::invalid_argument);
  auto to = find_or_make(x.channel);
  if (!to)
    return to.error();
  if (*to == nullptr)
    return refuse(errc::unavailable);
  auto& row = (*to)->row;
  res_.chan_no = row.chan_no;
  auto exists = (row.flags & command::channel_flags::exists) != 0;
  if (exists && x.only_if_missing)
    return {};
  if (!exists)
    row.created = head_.time;
  const auto replaced = row.flags;
  row.flags = command::channel_flags::after_put(row.flags, x.flags);
  row.updated = head_.time;
  res_.changed = 1;
  state_.channels().touch(**to);
  channel_changed(x.channel);
  return note_status(state_, head_.index, row, replaced);
}

result<void> applying::on(const command::channel_disband& x) {
  auto to = state_.channels().find(x.channel.type, x.channel.id);
  if (!to)
    return to.error();
  if (*to == nullptr)
    return {};
  auto& row = (*to)->row;
  res_.chan_no = row.chan_no;
  if ((row.flags & command::channel_flags::exists) == 0)
    return {};
  const auto before = row.flags;
  row.flags |= command::channel_flags::disband;
  row.updated = head_.time;
  res_.changed = 1;
  state_.channels().touch(**to);
  channel_changed(x.channel);
  return note_status(state_, head_.index, row, before);
}

result<void> applying::on(const command::members_add& x) {
  if (x.channel.id.empty())
    return refuse(errc::invalid_argument);
  auto to = find_or_make(x.channel);
  if (!to || *to == nullptr)
    return to ? refuse(errc::unavailable) : to.error();
  auto& ch = **to;
  observer_rules observers{state_, head_, res_, *this};
  join_positions joins{state_, ch, x.list};
  membership_periods periods{state_, ch, x.list, head_.time};
  if (auto ok = x.reset ? periods.end_all(x.uids, x.reset_id) : done{}; !ok)
    return ok;
  if (auto ok = x.reset ? joins.before_reset(x) : done{}; !ok)
    return ok;
  if (auto ok = x.reset ? drop_list(ch, x.list, x.reset_id) : done{}; !ok)
    return ok;
  if (x.reset_id != 0 && x.reset_id != reset_of(ch, x.list))
    return refuse(errc::not_found);
  for (auto& uid : x.uids) {
    if (uid.empty())
      continue;
    pending_.named(x.channel, x.list, uid);
    auto has = state_.rows().has<member_row>(ch.row.chan_no, x.list, uid);
    if (!has)
      return has.error();
    if (*has)
      continue;
    auto ok = periods.begin(x, uid);
    ok = ok ? joins.add(x, uid, head_.time) : ok;
    if (ok = ok ? observers.promote(ch, x.list, uid) : ok; !ok)
      return ok;
    state_.rows().put(member_row{{uid, head_.time}, ch.row.chan_no, x.list});
    pending_.added(x, uid);
    marks_.listed(x.channel, x.list, uid);
    ++count_of(ch, x.list);
    ++res_.changed;
  }
  const auto closed = close_list_change(ch, x.list);
  const auto grew = x.list == command::list::subscriber && res_.changed > 0;
  return closed && grew ? marks_.members(x.channel) : closed;
}

result<void> applying::on(const command::members_remove& x) {
  auto to = state_.channels().find(x.channel.type, x.channel.id);
  if (!to)
    return to.error();
  if (*to == nullptr)
    return {};
  auto& ch = **to;
  membership_periods periods{state_, ch, x.list, head_.time};
  std::vector<std::string> removed;
  for (auto& uid : x.uids) {
    auto found = state_.rows().find<member_row>(ch.row.chan_no, x.list, uid);
    if (!found)
      return found.error();
    const auto& member = *found;
    if (!member)
      continue;
    if (auto ok = periods.end(*member); !ok)
      return ok;
    state_.rows().drop<member_row>(ch.row.chan_no, x.list, uid);
    join_positions{state_, ch, x.list}.remove(uid);
    pending_.removed(x.channel, x.list, uid);
    marks_.listed(x.channel, x.list, uid);
    --count_of(ch, x.list);
    ++res_.changed;
    removed.push_back(uid);
  }
  observer_rules observers{state_, head_, res_, *this};
  if (x.list == command::list::subscriber)
    if (auto ok = observers.remove(ch, x.uids); !ok)
      return ok;
  const auto closed = close_list_change(ch, x.list);
  return closed && x.list == command::list::subscriber && !removed.empty()
           ? marks_.removal(x.channel, std::move(removed))
           : closed;
}

result<void> applying::on(const command::members_clear& x) {
  auto to = state_.channels().find(x.channel.type, x.channel.id);
  if (!to)
    return to.error();
  if (*to == nullptr)
    return {};
  if (auto ok = membership_periods{state_, **to, x.list, head_.time}.end_all();
      !ok)
    return ok;
  join_positions{state_, **to, x.list}.clear();
  if (auto ok = drop_list(**to, x.list, 0); !ok)
    return ok;
  return close_list_change(**to, x.list);
}

result<void> applying::drop_list(channel& of, command::list list,
                                 std::uint64_t reset_id) {
  if (std::exchange(reset_of(of, list), reset_id) != reset_id)
    state_.channels().touch(of);
  auto& count = count_of(of, list);
  if (count == 0)
    return {};
  // Only the notices need the whole list.
  const auto is_block_list
    = list == command::list::deny && of.row.key.type != channel_type::group;
  auto uids = state_.reported_changes != nullptr && !is_block_list
                ? uids_on_list(state_.rows(), of.row.chan_no, list)
                : std::vector<std::string>{};
  if (!uids)
    return uids.error();
  for (const auto& uid : *uids)
    marks_.listed(of.row.key, list, uid);
  if (list == command::list::subscriber)
    if (auto ok = marks_.removal(of.row.key, *std::move(uids)); !ok)
      return ok;
  if (auto ok = pending_.before_clear(of.row, list); !ok)
    return ok;
  state_.rows().drop<member_row>(of.row.chan_no, list);
  res_.changed += static_cast<std::uint32_t>(count);
  count = 0;
  return {};
}

result<void> applying::close_list_change(channel& of, command::list list) {
  res_.chan_no = of.row.chan_no;
  if (res_.changed == 0)
    return {};
  ++of.row.list_version;
  of.row.updated = head_.time;
  state_.channels().touch(of);
  channel_changed(of.row.key);
  return marks_.list_changed(of.row.key, list);
}

void applying::channel_changed(const channel_key& key) {
  changed_.push_back(slot_of(hash_of_channel(key.type, key.id)));
  // The record and the lists of (uid, person) are part of that user's view.
  if (key.type == channel_type::person)
    user_changed(key.id);
}

// -- users and what belongs to them -------------------------------------------

void applying::user_changed(std::string_view uid) {
  changed_.push_back(slot_of(hash_of_user(uid)));
}

result<void> applying::on(const command::user_put& x) {
  if (x.uid.empty())
    return refuse(errc::invalid_argument);
  auto found = state_.rows().find<user_row>(x.uid);
  if (!found)
    return found.error();
  if (*found)
    return {};
  state_.rows().put(user_row{x.uid, x.plugin_no, head_.time});
  res_.changed = 1;
  user_changed(x.uid);
  return {};
}

result<void> applying::on(const command::device_put& x) {
  if (auto res = on(command::user_put{x.uid, {}}); !res)
    return res;
  if (res_.error != errc::none)
    return {};
  state_.rows().put(device_row{x.uid, x.flag, x.level, x.token, head_.time});
  ++res_.changed;
  user_changed(x.uid);
  return {};
}

result<void> applying::on(const command::conversation_put& x) {
  using mode = command::conversation_put::mode;
  if (x.uid.empty() || x.channel.id.empty())
    return refuse(errc::invalid_argument);
  auto found = state_.rows().find<conversation_row>(x.uid, x.channel);
  if (!found)
    return found.error();
  if (!*found && x.how == mode::raise_existing)
    return {};
  inbox_rules inbox{state_, head_, res_};
  TRY(inbox.follow(x));
  conversation_row row{x.uid,        x.channel,  x.kind,    x.read_to,
                       x.deleted_at, head_.time, head_.time};
  if (auto& old = *found) {
    if (x.how == mode::if_missing)
      return {};
    row.created = old->created;
    if (x.how == mode::overwrite) {
      TRY(inbox.drop_ended_mark(*old));
    } else {
      row.kind = old->kind;
      row.read_to = std::max(old->read_to, x.read_to);
      row.deleted_at = std::max(old->deleted_at, x.deleted_at);
      if (row.read_to == old->read_to && row.deleted_at == old->deleted_at)
        return {};
    }
  }
  state_.rows().put(row);
  res_.changed = 1;
  return *found || x.how == mode::raise ? marks_.read(row) : marks_.opened(row);
}

result<void> applying::on(const command::conversation_drop& x) {
  auto found = state_.rows().find<conversation_row>(x.uid, x.channel);
  if (!found)
    return found.error();
  if (!*found)
    return {};
  state_.rows().drop<conversation_row>(x.uid, x.channel);
  res_.changed = 1;
  return marks_.forgotten(**found);
}

result<void> applying::on(const command::conversations_open& x) {
  if (x.channel.id.empty())
    return refuse(errc::invalid_argument);
  for (auto& uid : x.uids) {
    if (uid.empty())
      continue;
    auto found = state_.rows().find<conversation_row>(uid, x.channel);
    if (!found)
      return found.error();
    if (*found)
      continue;
    const conversation_row row{uid, x.channel,  x.kind,    x.read_to,
                               0,   head_.time, head_.time};
    state_.rows().put(row);
    ++res_.changed;
    if (auto ok = marks_.opened(row); !ok)
      return ok;
  }
  return {};
}

result<void> applying::on(const command::conversation_read& x) {
  auto found = state_.rows().find<conversation_row>(x.uid, x.channel);
  if (!found)
    return found.error();
  auto& row = *found;
  if (!row || x.last <= row->read_to)
    return {};
  const auto read_to = acknowledge_commands(state_, x, row->read_to);
  if (!read_to || *read_to == row->read_to)
    return read_to ? done{} : read_to.error();
  row->read_to = *read_to;
  row->updated = head_.time;
  state_.rows().put(*row);
  res_.changed = 1;
  return marks_.read(*row);
}

result<void> applying::on(const command::conversations_drop& x) {
  for (auto& uid : x.uids) {
    auto found = state_.rows().find<conversation_row>(uid, x.channel);
    if (!found)
      return found.error();
    if (!*found)
      continue;
    state_.rows().drop<conversation_row>(uid, x.channel);
    pending_.unlisted(x.channel, uid);
    ++res_.changed;
    if (auto ok = marks_.left(**found); !ok)
      return ok;
  }
  return {};
}

result<void> applying::on(const command::control_put& x) {
  if (x.name.empty())
    return refuse(errc::invalid_argument);
  if (x.name == duplicate_window::name) {
    auto window = decode_window(x.value);
    if (!window)
      return refuse(errc::invalid_argument);
    state_.mark().window = *window; // a start needs it before any table
    JINDOU_MUTANT_POINT("window-from-options", return {});
    state_.ring().limit(*window);
  }
  if (x.name == member_list::name && checks_list_version(state_.mark())) {
    auto follows = is_next_list(state_, x.value);
    if (!follows)
      return follows.error();
    if (!*follows)
      return refuse(errc::not_allowed);
  }
  put_control(state_.rows(), x.name, x.value);
  res_.changed = 1;
  return {};
}

} // namespace jindou::storage
