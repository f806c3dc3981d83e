#include "storage/chat/push/push_views.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "storage/chat/conversations/listed_chats.hpp"
#include "storage/chat/conversations/settings_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/push/push_reads.hpp"
#include "storage/state/formats/own_messages.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

result<void> add_registrations(const push_question& x, state& of,
                               push_facts& to) {
  TRY(found, stored_registrations_of(of, x.uid));
  to.registrations = std::move(found);
  return {};
}

result<void> add_receiver_facts(const push_question& x, state& of,
                                push_facts& to) {
  TRY(chat, of.rows().find<conversation_row>(x.uid, x.channel));
  if (chat) {
    to.read_to = std::max(chat->read_to, chat->deleted_at);
    to.deleted_to = chat->deleted_at;
    to.marked_ms = static_cast<std::int64_t>(chat->updated);
  }
  TRY(muted, has_muted(of, x.uid, x.channel));
  to.muted = muted;
  TRY(erased, is_erased_receiver(of, x.uid));
  to.erased = erased;
  return {};
}

result<void> add_ban_and_blocks(const push_question& x, state& of,
                                push_facts& to) {
  constexpr auto deny = command::list::deny;
  TRY(found, of.channels().find(channel_type::person, x.uid));
  if (found == nullptr)
    return {};
  const auto& row = found->row;
  to.banned = (row.flags & command::channel_flags::ban) != 0;
  if (row.counts[static_cast<std::size_t>(deny)] == 0)
    return {};
  for (std::size_t i = 0; i < x.items.size(); ++i) {
    TRY(denied,
        of.rows().has<member_row>(row.chan_no, deny, x.items[i].from_uid));
    to.items[i].blocked = denied;
  }
  return {};
}

result<void> add_current_emojis(const push_question& x, state& of,
                                push_facts& to) {
  for (std::size_t i = 0; i < x.items.size(); ++i) {
    const auto& one = x.items[i];
    if (!one.is_reaction)
      continue;
    TRY(row, of.rows().find<keyed::reaction_row>(x.channel, one.seq, false,
                                                 one.from_uid));
    if (row)
      to.items[i].emoji = row->emoji;
  }
  return {};
}

/// A read position normally begins at the join, and then no row is read.
bool needs_announcement(const push_question& x, const push_facts& facts) {
  return facts.error == errc::none && facts.may_read
         && (facts.read_to < facts.joined_after
             || std::ranges::any_of(
               x.items,
               [&facts](const auto& one) {
                 return one.seq <= facts.joined_after;
               }));
}

result<void> add_announced_history(const push_question& x, state& of,
                                   push_facts& to) {
  TRY(announced, is_announced(of, x.channel, x.uid, to.joined_after));
  if (announced)
    to.joined_after = 0;
  return {};
}

result<void> add_membership_facts(const push_question& x, state& of,
                                  push_facts& to) {
  TRY(found, of.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  TRY(chat,
      attended_chat_of(of, x.uid, {x.channel}, attention_depth::gets_alerts));
  to.may_read = chat.now().gets_alerts();
  to.only_observes = chat.now().why == policy::no_alert::observer;
  TRY(joined,
      reads_after(of, x.channel, x.uid, chat.facts.observer && to.may_read));
  to.joined_after = joined;
  TRY(own, own_messages_of(of, *found, x.uid, to.read_to));
  to.read_to = std::max(to.read_to, own.answered_to);
  return add_current_emojis(x, of, to);
}

/// True if the messages were purged, and the other user of the chat was erased.
/// An event about this push would name that user.
bool is_with_erased_peer(const push_question& x, served_replicas& replicas) {
  const auto peer = peer_channel_id(x.channel, x.uid);
  if (peer.empty() || x.items.empty())
    return false;
  const auto purged = replicas.read(
    data_owner::channel(x.channel), [&](state& of) -> result<bool> {
      const auto found = of.channels().find(x.channel.type, x.channel.id);
      return found && *found != nullptr
             && x.items.back().seq <= (*found)->row.hidden_to;
    });
  if (!purged || !*purged)
    return false;
  const auto holds
    = [](const result<bool>& found_one) { return found_one && *found_one; };
  const auto erased
    = replicas.read(data_owner::user(peer), [&](state& of) -> result<bool> {
        return holds(has_running_erasure(of.rows(), peer))
               || holds(has_finished_erasure(of, peer));
      });
  return erased && *erased;
}

push_facts push_facts_for(const push_question& x, served_replicas& replicas,
                          listing_rules rules) {
  push_facts res;
  res.items.resize(x.items.size());
  const auto add_from = [&](data_owner owner, auto* add) {
    if (res.error == errc::none)
      res.error
        = replicas.try_read(owner, [&](state& of) { return add(x, of, res); });
  };
  if (x.with_registrations)
    add_from(data_owner::user(x.uid), add_registrations);
  if (x.needs_registration && res.registrations.empty())
    return res;
  add_from(data_owner::user(x.uid), add_receiver_facts);
  add_from(data_owner::channel(channel_type::person, x.uid),
           add_ban_and_blocks);
  add_from(data_owner::channel(x.channel), add_membership_facts);
  if (!rules.since_join && needs_announcement(x, res))
    add_from(data_owner::channel(x.channel), add_announced_history);
  res.erased = res.erased || is_with_erased_peer(x, replicas);
  return res;
}

/// If the marks cannot be read, the chat counts without them.
conversation_view view_with(const push_question& x, const push_facts& facts,
                            served_replicas& replicas) {
  conversation_view res{x.channel, facts.read_to, facts.deleted_to};
  const auto marked = replicas.read(data_owner::user(x.uid), [&](state& of) {
    return with_inbox_marks(of, x.uid, {res});
  });
  return marked ? marked->front() : res;
}

} // namespace

jindou::result<std::vector<push_facts>>
push_view_of(const fetch_push_facts& what, served_replicas& replicas,
             listing_rules rules) {
  const auto held = replicas.hold();
  auto res = replicas.each(what.questions, [&](const push_question& x) {
    auto facts = push_facts_for(x, replicas, rules);
    if (!x.with_count || facts.muted || facts.error != errc::none)
      return facts;
    facts.counts
      = listed_chat_of(replicas, x.uid, view_with(x, facts, replicas),
                       attention_depth::is_alerting, rules)
          .is_alerting;
    return facts;
  });
  if (replicas.dead())
    return errc::disk_failed;
  return res;
}

} // namespace jindou::storage
