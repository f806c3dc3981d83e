#include "actors/services/notices/notice_sender.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/name_before.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/audience.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// The applier reads this many conversations in about 2 ms.
constexpr std::size_t peers_at_once = 500;

/// The peers beyond this number learn of a new profile by the catch-up.
constexpr std::size_t notified_peers_max = 20'000;

std::shared_ptr<push_content> next_notice(const notice_ports& to,
                                          std::string payload) {
  to.stats->add(counter::notices);
  return notice_message(std::move(payload), to.next_id(),
                        static_cast<std::uint64_t>(to.now_ms()));
}

/// `all_receivers` also counts those who get the notice with other pushes.
void push_to_users(const notice_ports& to, std::vector<std::string> uids,
                   std::string payload, std::size_t all_receivers = 0) {
  std::erase_if(uids,
                [&to](const auto& uid) { return !to.sessions->contains(uid); });
  if (uids.empty())
    return;
  const auto lane = hash_of_user(uids.front());
  auto notice = next_notice(to, std::move(payload));
  notice->spread = notice_spread(std::max(uids.size(), all_receivers));
  push_batch batch{
    std::move(notice),
    std::make_shared<const std::vector<std::string>>(std::move(uids)), nullptr,
    lane};
  auto count_loss = [stats = to.stats](push_batch&, errc e) {
    if (e != errc::none)
      stats->add(counter::notices_dropped);
  };
  to.push(std::make_shared<push_delivery>(std::move(batch), 1, count_loss));
}

void push_to_user(const notice_ports& to, const chat_change& x,
                  const std::string& uid,
                  const std::optional<read_state>& read = {}) {
  // That is the peer of a one-to-one chat.
  const auto shown = profile_channel_of(x.channel, uid);
  push_to_users(to, {uid}, notice_payload(x.what, shown, read));
}

void push_to_readers(const notice_ports& to, const chat_change& x) {
  if (!has_two_ends(x.channel)) {
    remote_push push{
      x.channel, next_notice(to, notice_payload(x.what, x.channel)), nullptr};
    auto count_loss = [stats = to.stats](channel_batch&, errc e) {
      if (e != errc::none)
        stats->add(counter::notices_dropped);
    };
    to.push_to_readers(std::make_shared<channel_delivery>(
      channel_batch{std::move(push)}, 1, count_loss));
  } else if (const auto ends = split_channel_id(x.channel.id)) {
    push_to_user(to, x, std::string{ends->first});
    if (ends->second != ends->first)
      push_to_user(to, x, std::string{ends->second});
  }
}

/// Returns those of the peers in `chats` who have a connection to this node and
/// whom `uid` has not blocked.
waiting<result<std::vector<std::string>>>
peers_to_notify(node_call& call, const notice_ports& to, const std::string& uid,
                const std::vector<conversation_view>& chats) {
  std::vector<fetch_member_facts> queries;
  for (const auto& one : chats)
    if (auto peer = peer_channel_id(one.channel, uid);
        !peer.empty() && peer != uid && to.sessions->contains(peer))
      queries.push_back({{channel_type::person, uid}, std::move(peer), {}});
  CO_TRY(found, co_await call.read_each(queries));
  std::vector<std::string> res;
  for (std::size_t i = 0; i < queries.size(); ++i)
    if (!found[i].denied)
      res.push_back(std::move(queries[i].uid));
  co_return res;
}

/// Notifies a user and the peers of the user's one-to-one chats.
waiting<result<void>> announce_profile(node_call& call, const notice_ports& to,
                                       const chat_change& x) {
  const auto& uid = x.channel.id;
  const auto payload = notice_payload(x.what, x.channel);
  push_to_users(to, {uid}, payload);
  fetch_conversations query{uid,
                            command::conversation_kind::chat,
                            {channel_type::person, {}},
                            peers_at_once,
                            {}};
  for (std::size_t n = 0; n < notified_peers_max; n += peers_at_once) {
    CO_TRY(page, co_await call.read(query));
    CO_TRY(peers, co_await peers_to_notify(call, to, uid, page));
    push_to_users(to, std::move(peers), payload);
    if (page.size() < peers_at_once
        || page.back().channel.type != channel_type::person)
      break;
    query.after = page.back().channel;
  }
  co_return result<void>{};
}

waiting<result<void>> announce_reading(node_call& call, const notice_ports& to,
                                       const chat_change& x) {
  fetch_conversations query{x.uid,
                            command::conversation_kind::chat,
                            {x.channel.type, name_before(x.channel.id)},
                            1,
                            {}};
  CO_TRY(next, co_await call.read(std::move(query)));
  if (next.empty() || next.front().channel != x.channel)
    co_return result<void>{};
  const auto& of = next.front();
  auto range = deciding_range(x.uid, of, 0, 1);
  CO_TRY(found, co_await read_applied(call, std::move(range)));
  const auto read = reading_of(of, found);
  push_to_user(to, x, x.uid,
               read_state{read.unread, read.read_to, of.deleted_at});
  co_return result<void>{};
}

/// The viewers of a crowd make no call after `memberUpdate`, and a watcher does
/// not get it.
waiting<result<void>> announce_denial(node_call& call, const notice_ports& to,
                                      const chat_change& x) {
  CO_TRY(facts, co_await read_member_facts(call, x.channel, x.uid));
  if (is_public_group(x.channel, facts.flags)
      || (facts.subscribed
          && is_crowd(x.channel, facts.flags, facts.member_count)))
    push_to_user(to, x, x.uid);
  co_return result<void>{};
}

bool is_of_own_list(chat_change::kind what) {
  using enum chat_change::kind;
  return what == blocks || what == bans || what == allowed;
}

/// False for a change of a user's list that has no effect with these options.
bool is_announced(const notice_ports& to, chat_change::kind what) {
  if (what == chat_change::kind::blocks)
    return to.has_blocks;
  return what != chat_change::kind::allowed || to.has_allow_lists;
}

waiting<result<void>> send_notice(node_call& call, const notice_ports& to,
                                  chat_change x) {
  using kind = chat_change::kind;
  if (x.what == kind::profile && x.channel.type == channel_type::person)
    co_return co_await announce_profile(call, to, x);
  if (x.uid.empty()) {
    push_to_readers(to, x);
    co_return result<void>{};
  }
  if (is_of_own_list(x.what)) {
    if (is_announced(to, x.what))
      push_to_users(to, {x.uid}, notice_payload(x.what, x.channel));
    co_return result<void>{};
  }
  if (x.what == kind::denied)
    co_return co_await announce_denial(call, to, x);
  // These say only what the user's own data has.
  if (x.what == kind::settings || x.what == kind::listing
      || x.what == kind::profile) {
    push_to_user(to, x, x.uid);
    co_return result<void>{};
  }
  const auto access = co_await need_read_access(call, x.uid, x.channel);
  if (!access && access.error() != errc::not_subscribed)
    co_return access;
  if (x.what == kind::reading && access)
    co_return co_await announce_reading(call, to, x);
  // A user who stays through a reset gets the notice of all members instead.
  if (x.what == kind::removal && !access)
    push_to_user(to, x, x.uid);
  co_return result<void>{};
}

std::vector<chat_change> take_kind(std::vector<chat_change>& from,
                                   chat_change::kind what) {
  const auto is_of_kind = [what](const auto& x) { return x.what == what; };
  std::vector<chat_change> res;
  for (auto& x : from)
    if (is_of_kind(x))
      res.push_back(std::move(x));
  std::erase_if(from, is_of_kind);
  return res;
}

/// Sends and removes the changes of the kind `receipts`.
waiting<void> announce_receipts(node_call& call, const notice_ports& to,
                                std::vector<chat_change>& all) {
  const auto some = take_kind(all, chat_change::kind::receipts);
  std::vector<fetch_receipt_senders> queries;
  queries.reserve(some.size());
  for (const auto& x : some)
    queries.push_back(
      {x.channel, x.raised, {}, to.since_join, to.hides_members});
  const auto found = co_await call.read_each(std::move(queries));
  if (!found) {
    to.stats->add(counter::notices_dropped, some.size());
    co_return;
  }
  for (std::size_t i = 0; i < some.size(); ++i) {
    for (const auto& [sender, receipts] : (*found)[i]) {
      const auto shown = profile_channel_of(some[i].channel, sender);
      push_to_users(to, {sender},
                    notice_payload(some[i].what, shown, {}, receipts));
    }
  }
}

/// Sends and removes the changes of the kind `reading` that leave nothing
/// unread. Most do, and they need no count.
waiting<void> announce_full_reading(node_call& call, const notice_ports& to,
                                    std::vector<chat_change>& all) {
  auto some = take_kind(all, chat_change::kind::reading);
  if (some.empty())
    co_return;
  fetch_fully_read query;
  for (const auto& x : some)
    query.chats.push_back({x.uid, x.channel});
  const auto found = co_await call.read(std::move(query));
  for (std::size_t i = 0; i < some.size(); ++i) {
    if (const auto x = found ? (*found)[i] : std::nullopt)
      push_to_user(to, some[i], some[i].uid,
                   read_state{0, x->read_to, x->deleted_at});
    else
      all.insert(all.begin(), std::move(some[i]));
  }
}

void push_reactions(const notice_ports& to, const fetch_reaction_news& query,
                    reaction_news& found) {
  const auto online = std::min(found.members, to.sessions->session_count());
  for (auto& x : found.audiences) {
    const carried_reactions carried{query.after, found.latest, x.rows, x.polls};
    if (!has_two_ends(query.channel))
      push_to_users(to, std::move(x.uids),
                    notice_payload(query.channel, carried), online);
    else
      for (const auto& uid : x.uids)
        push_to_users(
          to, {uid},
          notice_payload(profile_channel_of(query.channel, uid), carried));
  }
}

/// Sends and removes the changes of the kind `reactions`. If their rows cannot
/// be read or do not fit, all readers get a notice without rows.
waiting<void> announce_reactions(node_call& call, const notice_ports& to,
                                 std::vector<chat_change>& all) {
  constexpr auto kind = chat_change::kind::reactions;
  const auto is_online = [sessions = to.sessions](const std::string& uid) {
    return sessions->contains(uid);
  };
  std::vector<fetch_reaction_news> queries;
  for (auto& x : take_kind(all, kind))
    queries.push_back({std::move(x.channel), x.reactions_after, is_online,
                       to.since_join, to.has_blocks});
  while (!queries.empty()) {
    call.renew_deadline();
    auto found = co_await call.read_all(queries);
    auto asked = std::exchange(queries, {});
    for (std::size_t i = 0; i < asked.size(); ++i) {
      if (!found[i] || !found[i]->fits) {
        push_to_readers(to, {kind, asked[i].channel});
        continue;
      }
      push_reactions(to, asked[i], *found[i]);
      asked[i].after_member = std::move(found[i]->next);
      if (!asked[i].after_member.empty())
        queries.push_back(std::move(asked[i]));
    }
  }
}

} // namespace

waiting<void> send_notices(node_call& call, const notice_ports& to,
                           std::vector<chat_change> all) {
  co_await announce_receipts(call, to, all);
  call.renew_deadline(); // An overloaded applier delays each of these steps.
  co_await announce_full_reading(call, to, all);
  co_await announce_reactions(call, to, all);
  for (auto& x : all) {
    call.renew_deadline();
    if (const auto sent = co_await send_notice(call, to, std::move(x)); !sent)
      to.stats->add(counter::notices_dropped);
  }
}

} // namespace jindou::actors
