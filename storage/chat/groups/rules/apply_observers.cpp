#include "storage/chat/groups/rules/apply_observers.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "storage/chat/conversations/announcements.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/rules/apply_group_put.hpp"
#include "storage/chat/groups/rules/membership_periods.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/applying.hpp"

#include <set>
#include <utility>

namespace jindou::storage {

/// Returns null unless the channel is a stored group.
result<channel*> observer_rules::find_group(const channel_key& key) {
  if (key.type != channel_type::group || is_command_channel(key.id))
    return nullptr;
  return state_.channels().find(key.type, key.id);
}

result<void> observer_rules::announce(announcements& by, const std::string& uid,
                                      keyed::announced_by cause) const {
  auto* later = lists_.deferred_;
  return later != nullptr && later->defer(uid, cause) ? result<void>{}
                                                      : by.add(uid, cause);
}

result<void> observer_rules::on(const command::observers_add& x) {
  TRY(found, find_group(x.channel));
  if (found == nullptr)
    return refuse(errc::not_found);
  auto& group = *found;
  TRY(old, observers_of(state_, group.row));
  std::set<std::string> fresh{x.uids.begin(), x.uids.end()};
  fresh.erase("");
  for (const auto& uid : old)
    fresh.erase(uid);
  if (old.size() + fresh.size() > keyed::observer_row::observers_max)
    return refuse(errc::too_large);
  std::vector<std::string> former_members;
  for (const auto& uid : fresh) {
    TRY(was_member, add(group, uid));
    if (was_member)
      former_members.push_back(uid);
    // A former member can still have the conversation, and would get no notice.
    marks_.observer(was_member ? chat_change::kind::settings
                               : chat_change::kind::listing,
                    x.channel, uid);
  }
  const auto closed
    = lists_.close_list_change(group, command::list::subscriber);
  return closed && !former_members.empty()
           ? marks_.removal(x.channel, std::move(former_members))
           : closed;
}

/// Returns true if the user was a member. That membership period continues.
result<bool> observer_rules::add(channel& to, const std::string& uid) {
  constexpr auto list = command::list::subscriber;
  auto& rows = state_.rows();
  const auto& key = to.row.key;
  TRY(member, rows.find<member_row>(to.row.chan_no, list, uid));
  TRY(join, rows.find<keyed::join_row>(key, uid));
  keyed::join_row start{key, uid, to.head.last_seq, head_.time};
  if (member) {
    start = join.value_or(keyed::join_row{key, uid, 0, member->since});
    rows.drop<member_row>(to.row.chan_no, list, uid);
    --to.row.counts[static_cast<std::size_t>(list)];
  } else {
    const command::members_add like_member{key, list, false, {}};
    membership_periods periods{state_, to, list, head_.time};
    TRY(periods.begin(like_member, uid));
    lists_.pending_.added(like_member, uid);
    announcements news{state_, head_, to};
    if (alerts_observers(to.row))
      TRY(announce(news, uid, keyed::announced_by::new_observer));
  }
  if (join)
    rows.drop<keyed::join_row>(key, uid);
  rows.put(keyed::observer_row{key, uid, start.after_seq, start.joined_at_ms,
                               head_.index});
  to.row.flags |= command::channel_flags::observed;
  ++res_.changed;
  return member.has_value();
}

result<void> observer_rules::on(const command::observers_remove& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  TRY(remove(*found, x.uids));
  return lists_.close_list_change(*found, command::list::subscriber);
}

/// It changes nothing that a member could see, not even the channel's time.
result<void> observer_rules::on(const command::alerts_put& x) {
  TRY(facts, member_facts_of(state_, x.channel, {}));
  if ((facts.flags & command::channel_flags::notes) != 0)
    return refuse(errc::reserved_for_notes);
  if (!facts.user_group && !facts.takes_roles)
    return refuse(errc::unsupported);
  TRY(found, find_group(x.channel));
  if (found == nullptr)
    return refuse(errc::unsupported);
  auto& group = *found;
  if (alerts_observers(group.row) == x.on)
    return {};
  TRY(all, state_.rows().list(rows_with<keyed::observer_row>(x.channel)));
  announcements news{state_, head_, group};
  for (auto& one : all) {
    TRY(x.on ? announce(news, one.uid, keyed::announced_by::switch_on)
             : news.end_period(one.uid));
    one.position = head_.index;
    state_.rows().put(one);
    marks_.observer(chat_change::kind::settings, x.channel, one.uid);
  }
  group.row.flags ^= command::channel_flags::alerts_observers;
  state_.channels().touch(group);
  res_.changed = 1;
  return {};
}

result<void> observer_rules::on(const command::members_assign& x) {
  constexpr auto list = command::list::subscriber;
  TRY(found, find_group(x.channel));
  if (found == nullptr)
    return refuse(errc::not_found);
  announcements news{state_, head_, *found};
  for (const auto& uid : std::set<std::string>{x.uids.begin(), x.uids.end()}) {
    TRY(is_member,
        state_.rows().has<member_row>(found->row.chan_no, list, uid));
    if (is_member || uid.empty())
      continue;
    TRY(announce(news, uid, keyed::announced_by::assignment));
    // The user has got the conversation before, and could not read it then.
    marks_.observer(chat_change::kind::listing, x.channel, uid);
  }
  return lists_.on(command::members_add{x.channel, list, false, x.uids});
}

result<void> observer_rules::remove(channel& from,
                                    std::span<const std::string> uids) {
  const auto& key = from.row.key;
  membership_periods periods{state_, from, command::list::subscriber,
                             head_.time};
  for (const auto& uid : uids) {
    TRY(row, find_observer(state_, from.row, uid));
    if (!row)
      continue;
    TRY(periods.end({uid, row->joined_at_ms}));
    TRY(drop_row(from, uid));
    lists_.pending_.observer_removed(key, uid);
    marks_.observer(chat_change::kind::removal, key, uid);
    ++res_.changed;
  }
  return {};
}

result<void> observer_rules::promote(channel& in, command::list list,
                                     const std::string& uid) {
  if (list != command::list::subscriber)
    return {};
  TRY(row, find_observer(state_, in.row, uid));
  if (!row)
    return {};
  state_.rows().put(
    keyed::join_row{in.row.key, uid, row->after_seq, row->joined_at_ms});
  if (state_.mark().feature_level >= eighth_feature_level)
    state_.rows().put(
      keyed::promotion_row{in.row.key, uid, in.head.last_seq, head_.time});
  marks_.observer(chat_change::kind::settings, in.row.key, uid);
  return drop_row(in, uid);
}

result<void> observer_rules::drop_row(channel& from, const std::string& uid) {
  state_.rows().drop<keyed::observer_row>(from.row.key, uid);
  TRY(more, state_.rows().has<keyed::observer_row>(from.row.key));
  if (!more)
    from.row.flags &= ~command::channel_flags::observed;
  return {};
}

} // namespace jindou::storage
