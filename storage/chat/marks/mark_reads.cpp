#include "storage/chat/marks/mark_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/join_row.hpp"
#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/marks/receipt_tables.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/conversations/unread_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/history/revision_reads.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace jindou::storage {

namespace {

std::uint64_t subscriber_count(const channel* x) {
  constexpr auto list = static_cast<std::size_t>(command::list::subscriber);
  return x != nullptr ? x->row.counts[list] : 0;
}

bool has_receipts(const channel_key& key, const channel* found,
                  std::uint32_t members_max) {
  return has_two_ends(key) || subscriber_count(found) <= members_max;
}

/// Returns those who may read a channel, sorted.
result<std::set<std::string>> readers_of(state& in, const channel_key& key,
                                         const channel* found) {
  std::set<std::string> res;
  if (has_two_ends(key)) {
    if (const auto ends = split_channel_id(key.id))
      res = {std::string{ends->first}, std::string{ends->second}};
    return res;
  }
  if (const auto visitor = visitor_in(key.type, key.id); !visitor.empty())
    res.emplace(visitor);
  if (found == nullptr)
    return res;
  TRY(all,
      uids_on_list(in.rows(), found->row.chan_no, command::list::subscriber));
  res.insert(all.begin(), all.end());
  return res;
}

/// Returns `x` as it is shown if members see nothing from before their join. A
/// position that covers only such messages becomes 0. A former observer looks
/// like a user who has joined at the promotion.
result<receipt> since_join(state& in, const channel_key& key, receipt x) {
  TRY(joined, joined_after(in, key, x.uid));
  x.joined_after = joined;
  if (in.mark().feature_level >= eighth_feature_level && !has_two_ends(key)) {
    TRY(promotion, in.rows().find<keyed::promotion_row>(key, x.uid));
    if (promotion)
      x.joined_after = std::max(x.joined_after, promotion->after_seq);
  }
  for (auto* seq : {&x.read_seq, &x.delivered_seq})
    if (*seq <= x.joined_after)
      *seq = 0;
  return x;
}

/// Finds the senders of ranges of one channel's messages, with limited work.
class sender_finder {
public:
  sender_finder(state& in, channel& of) : in_(in), of_(of) {
    // nop
  }

  /// Adds the senders of the messages above `after` up to `last`.
  result<void> add(message_seq after, message_seq last,
                   std::set<std::string>& to) {
    after = std::max(after, message_seq{of_.row.hidden_to});
    last = std::min(last, of_.head.last_seq);
    if (last > after + records_enough || senders_.size() >= records_enough)
      return last > after ? add_writers_since(after, to) : result<void>{};
    for (auto seq = after + 1; seq <= last; ++seq) {
      const auto [known, is_new] = senders_.try_emplace(seq);
      if (is_new)
        known->second = in_.channels().recent_sender(of_, seq);
      TRY(rec, is_new && known->second.empty() ? facts_record(in_, of_, seq)
                                               : byte_vector{});
      if (const auto x = command::decode_append(rec))
        known->second = x->from_uid;
      to.insert(known->second);
    }
    return {};
  }

private:
  /// Reading this many log records takes about 0.2 ms.
  static constexpr std::size_t records_enough = 48;

  result<void> add_writers_since(message_seq after, std::set<std::string>& to) {
    if (last_sent_.empty()) {
      TRY(all, readers_of(in_, of_.row.key, &of_));
      for (const auto& uid : all) {
        TRY(last, in_.channels().last_of(of_, uid));
        last_sent_.emplace_back(uid, last.seq);
      }
    }
    for (const auto& [uid, seq] : last_sent_)
      if (seq > after)
        to.insert(uid);
    return {};
  }

  state& in_;
  channel& of_;
  std::map<message_seq, std::string> senders_;
  std::vector<std::pair<std::string, message_seq>> last_sent_;
};

/// Returns the receipts of a query for each sender, who may have left.
result<std::map<std::string, std::vector<receipt>>>
receipts_by_sender(const fetch_receipt_senders& what, state& in, channel& of) {
  std::map<std::string, std::vector<receipt>> res;
  sender_finder finder{in, of};
  for (const auto& x : what.raised) {
    TRY(now, what.since_join ? since_join(in, what.channel, x.now)
                             : result<receipt>{x.now});
    std::set<std::string> senders;
    TRY(finder.add(std::max(x.read_before, now.joined_after), now.read_seq,
                   senders));
    TRY(finder.add(std::max(x.delivered_before, now.joined_after),
                   now.delivered_seq, senders));
    senders.erase(x.now.uid);
    for (const auto& uid : senders)
      res[uid].push_back(now);
  }
  return res;
}

} // namespace

result<bool> is_reader(state& in, const channel_key& key, const channel* found,
                       const std::string& uid) {
  if (found == nullptr || !needs_reader_facts(key, uid))
    return may_read(key, uid);
  TRY(place, place_of_reader(in, found->row, uid));
  return result<bool>{may_read(key, uid, place)};
}

result<bool> takes_part(state& in, const channel_key& key, const channel* found,
                        const std::string& uid) {
  if (found == nullptr || !needs_reader_facts(key, uid))
    return may_read(key, uid);
  TRY(row, in.rows().find<member_row>(found->row.chan_no,
                                      command::list::subscriber, uid));
  return may_read(key, uid, {.subscribed = row.has_value()});
}

result<message_seq> joined_after(state& in, const channel_key& key,
                                 const std::string& uid) {
  if (in.mark().feature_level < third_feature_level
      || !needs_reader_facts(key, uid))
    return message_seq{0};
  TRY(x, in.rows().find<keyed::join_row>(key, uid));
  return x ? x->after_seq : 0;
}

message_seq last_markable(const channel& x) {
  return x.head.last_seq > x.row.hidden_to ? x.head.last_seq : 0;
}

result<receipt> receipt_of(state& in, const channel_key& channel,
                           const std::string& uid) {
  TRY(x, in.rows().find<keyed::receipt_row>(channel, uid));
  return x ? receipt{uid, x->read_seq, x->delivered_seq} : receipt{uid};
}

result<mark_facts> mark_facts_of(state& in, const chat_of_user& what,
                                 std::uint32_t members_max,
                                 std::optional<message_seq> read_to) {
  const auto& key = what.channel;
  TRY(found, in.channels().find(key.type, key.id));
  TRY(readable, is_reader(in, key, found, what.uid));
  if (!readable || found == nullptr)
    return mark_facts{readable};
  const auto& of = *found;
  TRY(denied, read_to ? false
                      : in.rows().has<member_row>(
                          of.row.chan_no, command::list::deny, what.uid));
  mark_facts res{true, of.row.chan_no, last_markable(of), read_to, denied};
  TRY(observes, is_observer(in, of.row, what.uid));
  if (observes || !has_receipts(key, &of, members_max))
    return res;
  TRY(stored, receipt_of(in, key, what.uid));
  res.stored = std::move(stored);
  return res;
}

result<std::optional<fully_read>> fully_read_of(state& in,
                                                const conversation_row& x) {
  TRY(chat, attended_chat_of(in, x.uid, {x.channel, x.read_to, x.deleted_at},
                             attention_depth::is_unread));
  std::optional<fully_read> res;
  if (const auto now = chat.now(); chat.facts.may_read && now.unread == 0)
    res = {now.read_to, x.deleted_at};
  return res;
}

result<bool> has_new_receipts(state& in, const channel_key& channel,
                              std::uint64_t after) {
  TRY(last, in.rows().find<keyed::receipt_change_row>(channel));
  return last && last->position > after;
}

result<receipt_list> view_of(const fetch_receipts& what, state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (!has_receipts(what.channel, found, what.members_max))
    return receipt_list{{}, subscriber_count(found), true};
  TRY(members, readers_of(of, what.channel, found));
  receipt_list res{{}, members.size()};
  for (const auto& uid : members) {
    TRY(one, receipt_of(of, what.channel, uid));
    TRY(shown, what.since_join ? since_join(of, what.channel, std::move(one))
                               : std::move(one));
    res.receipts.push_back(std::move(shown));
  }
  return res;
}

result<std::vector<sender_receipts>> view_of(const fetch_receipt_senders& what,
                                             state& of) {
  std::vector<sender_receipts> res;
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return res;
  if (what.hides_members && !has_two_ends(what.channel)) {
    TRY(shown, of.rows().has<keyed::user_group_row>(what.channel));
    if (!shown)
      return res;
  }
  TRY(all, receipts_by_sender(what, of, *found));
  for (auto& [sender, receipts] : all) {
    TRY(readable, is_reader(of, what.channel, found, sender));
    if (readable)
      res.push_back({sender, std::move(receipts)});
  }
  return res;
}

} // namespace jindou::storage
