#include "storage/state/reads/state_views.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/policy/attention.hpp"
#include "storage/chat/conversations/settings_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/imports/imported_reads.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "storage/chat/users/device_token_rules.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::storage {

namespace {

/// The maximum number of log records that one search for a sender's last
/// message reads (32 index rows of 64 messages). The limit keeps a long channel
/// from delaying other requests.
constexpr message_seq search_max = 2'048;

/// Returns the sequence numbers for a page of history. Messages that have
/// expired or that retention has hidden from reads are left out.
result<std::vector<message_seq>>
seqs_in(const history_range& x, const channel& in, readable_seqs& readable) {
  std::vector<message_seq> res;
  auto begin = std::max(in.head.first_seq, message_seq{in.row.hidden_to} + 1);
  auto first = std::max(x.first, begin);
  auto last
    = x.last == 0 ? in.head.last_seq : std::min(x.last, in.head.last_seq);
  if (last < first)
    return res;
  auto size = std::min<message_seq>(
    {x.limit, limits::history_rows_max, last - first + 1});
  first = std::clamp(oldest_of(x), begin, first);
  auto downwards = x.which == history_range::order::newest;
  res.reserve(size);
  for (auto from = downwards ? last : first; res.size() < size;) {
    TRY(seq, downwards ? readable.newest(first - 1, from)
                       : readable.oldest(from, last));
    if (seq < first || seq > last)
      break;
    res.push_back(seq);
    from = downwards ? seq - 1 : seq + 1;
  }
  if (downwards)
    std::ranges::reverse(res);
  return res;
}

/// Adds the values needed for the unread count of the user `own_of`: the user's
/// own last message, and how many later ones have expired or count as read.
result<void> add_reading(state& of, channel& in, readable_seqs& readable,
                         read_rows& to) {
  const auto& range = to.request->range;
  TRY(own, own_messages_of(of, in, range.own_of, range.own_above));
  to.own_seq = own.answered_to > range.own_above ? own.answered_to : 0;
  auto& page = to.request->so_far;
  page.own_kept_seq = own.kept.empty() ? 0 : own.kept.back().last;
  TRY(imported, imported_read_to(of, in.row, range.own_of, range.own_above));
  page.imported_to = imported;
  auto read_to
    = std::max({range.own_above, to.own_seq, page.hidden_to, imported});
  auto begun = !page.messages.empty() || !page.missing.empty();
  if (begun || to.seqs.empty() || to.seqs.back() <= read_to)
    return {};
  TRY(unread, readable.count(read_to, to.seqs.back()));
  page.expired_unread = to.seqs.back() - read_to - unread;
  TRY(lines, readable.count_quiet(read_to, to.seqs.back(), own));
  page.quiet_lines = lines;
  return {};
}

/// Adds what a row in the list of a user shows of the channel itself.
result<void> add_facts_of_row(state& of, const channel_row& in,
                              history_request& to) {
  if ((in.flags & command::channel_flags::labelled) != 0
      && !to.range.own_of.empty()) {
    TRY(labels, labels_of(of.rows(), in.key));
    to.so_far.labels = std::move(labels);
  }
  if (!to.range.with_reaction_state)
    return {};
  TRY(row, reaction_state_of(of, in.key));
  to.so_far.last_reaction = row.number;
  to.so_far.last_mention = row.last_mention;
  TRY(observes, is_observer(of, in, to.range.own_of));
  to.so_far.observes = observes;
  to.so_far.alerted = observes && alerts_observers(in);
  TRY(replies, has_replies(of, in.key));
  to.so_far.has_replies = replies;
  TRY(sanctions, has_sanctions(of, in));
  to.so_far.may_hide_senders = sanctions;
  return {};
}

/// Adds where each message of a page is: in a log row, or in a revision.
result<void> add_places(state& of, channel& in, read_rows& to) {
  if (to.request->range.with_deleted)
    TRY(add_tombstones(of, in, to.request->range, to.seqs));
  for (auto seq : to.seqs) {
    TRY(pos, of.channels().locate(in, seq));
    to.positions.push_back(pos);
  }
  return add_revisions(of, in, to);
}

/// Returns the time of the latest revocation that applies to the user, or 0.
result<std::int64_t> revocation_time(keyed_tables& in, std::string_view uid) {
  std::int64_t res = 0;
  TRY(any, in.may_have_controls(revocation_prefix));
  if (!any)
    return res;
  for (const auto& prefix :
       {revocations_of(uid), std::string{revocations_of_all}}) {
    TRY(first, in.list(rows_with<control_row>().from(prefix), 1));
    if (!first.empty() && first.front().name.starts_with(prefix))
      res = std::max(res, revoked_at(first.front().name));
  }
  return res;
}

/// Each mark is looked up by itself, because many can lie between two channels.
result<std::vector<conversation_view>>
named_conversations(const fetch_conversations& what, state& of) {
  std::vector<conversation_view> res;
  for (const auto& key : what.only) {
    TRY(x, of.rows().find<conversation_row>(what.uid, key));
    if (!x || x->kind != what.kind)
      continue;
    TRY(one, with_inbox_marks(of, what.uid,
                              {{key, x->read_to, x->deleted_at, x->updated}}));
    res.push_back(std::move(one.front()));
  }
  return res;
}

/// Adds what the login with a JWT needs, if the query asks for it.
result<void> add_jwt_facts(const fetch_user& what, replica_store& mine,
                           user_view& to) {
  if (!what.with_revocation)
    return {};
  TRY(revoked, revocation_time(mine.rows(), what.uid));
  to.revoked_s = revoked;
  return to.exists ? result<void>{} : add_never_seen(mine, what.uid, to);
}

} // namespace

result<user_view> view_of(const fetch_user& what, replica_store& mine) {
  user_view res;
  TRY(user, mine.rows().find<user_row>(what.uid));
  res.exists = user.has_value();
  if (what.device_flag >= 0 && what.device_flag <= 255) {
    auto flag = static_cast<std::uint8_t>(what.device_flag);
    TRY(device, mine.rows().find<device_row>(what.uid, flag));
    if (device)
      res.asked_device
        = user_view::device{device->level, std::move(device->token)};
  }
  TRY(add_jwt_facts(what, mine, res));
  TRY(add_device_tokens(what, mine, res));
  if (!what.with_tokens || !res.exists)
    return res;
  TRY(devices, mine.rows().list(rows_with<device_row>(what.uid)));
  for (auto& x : devices) {
    if (x.token.empty())
      continue;
    res.tokens.push_back(std::move(x.token));
    res.token_flags.push_back(x.flag);
  }
  return res;
}

result<std::vector<conversation_view>> view_of(const fetch_conversations& what,
                                               state& of) {
  if (!what.only.empty())
    return named_conversations(what, of);
  TRY(rows, conversations_after(of.rows(), what.uid, what.kind, what.after,
                                what.limit));
  std::vector<conversation_view> res;
  res.reserve(rows.size());
  for (auto& x : rows)
    res.push_back({std::move(x.channel), x.read_to, x.deleted_at, x.updated});
  return with_inbox_marks(of, what.uid, std::move(res));
}

result<std::vector<list_member>> view_of(const fetch_members& what, state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return std::vector<list_member>{};
  return members_after(of.rows(), found->row.chan_no, what.list, what.after,
                       what.limit);
}

result<std::vector<std::string>> view_of(const fetch_unopened& what,
                                         state& of) {
  std::vector<std::string> res;
  for (auto& uid : what.uids) {
    TRY(row, of.rows().find<conversation_row>(uid, what.channel));
    if (!row)
      res.push_back(uid);
  }
  return res;
}

result<std::vector<row_values>> view_of(const fetch_rows& what, state& of) {
  return of.rows().values(what.range,
                          std::min(what.limit, fetch_rows::rows_max));
}

result<reader_facts> reader_facts_of(const fetch_access& by, std::uint8_t type,
                                     std::string_view id, state& of) {
  TRY(found, of.channels().find(type, id));
  if (found == nullptr)
    return reader_facts{.addressed = by.of_commands};
  const auto& row = found->row;
  TRY(place, place_of_reader(of, row, by.uid));
  const auto takes_observer
    = !by.without_observed
      || (by.with_alerted
          && policy::attention_of({}, attention_facts_of(row, by.uid, place))
               .gets_alerts());
  return reader_facts{place.subscribed, by.of_commands && row.list_version == 0,
                      place.observer && takes_observer};
}

result<channel_end> end_of(const channel_key& key, state& of,
                           message_lifetimes* lifetimes, last_ids ids) {
  TRY(found, of.channels().find(key.type, key.id));
  if (found == nullptr || found->head.last_seq == 0)
    return channel_end{};
  auto& in = *found;
  channel_end res{in.head.last_seq};
  TRY(seq,
      readable_seqs{of, in, lifetimes}.newest(in.row.hidden_to, res.last_seq));
  res.expired = res.last_seq - seq;
  if (seq <= in.row.hidden_to)
    return res;
  TRY(last_at, of.channels().locate(in, seq));
  res.last_at = last_at;
  if (ids == last_ids::left_out)
    return res;
  res.last_id = res.expired == 0 ? in.last_id : 0;
  if (res.last_id == 0) {
    TRY(rec, facts_record(of, in, seq));
    // The checksum is not verified, so that a corrupt payload does not change
    // the conversation's place in the conversation list.
    if (auto last = command::decode_append(rec))
      res.last_id = last->message_id;
  }
  if (res.expired == 0)
    in.last_id = res.last_id;
  return res;
}

result<read_rows_ptr> resolve(const history_request_ptr& what, state& of,
                              message_lifetimes* lifetimes) {
  auto res = std::make_shared<read_rows>();
  res->request = what;
  auto& key = what->range.channel;
  TRY(found, of.channels().find(key.type, key.id));
  if (found == nullptr)
    return res;
  auto& from = *found;
  res->last_seq = from.head.last_seq;
  what->so_far.hidden_to = from.row.hidden_to;
  TRY(add_facts_of_row(of, from.row, *what));
  readable_seqs readable{of, from, lifetimes};
  TRY(seqs, seqs_in(what->range, from, readable));
  res->seqs = std::move(seqs);
  if (!what->range.own_of.empty())
    TRY(add_reading(of, from, readable, *res));
  TRY(add_places(of, from, *res));
  return res;
}

result<search_own_ptr> search_for(const history_request_ptr& what, state& of) {
  const auto& uid = what->range.own_of;
  auto above = what->range.own_above;
  if (uid.empty())
    return search_own_ptr{};
  auto& key = what->range.channel;
  TRY(found, of.channels().find(key.type, key.id));
  if (found == nullptr || found->head.last_seq <= above)
    return search_own_ptr{};
  TRY(own, of.channels().last_of(*found, uid));
  if (own.exact || own.seq <= above)
    return search_own_ptr{};
  TRY(last, expired_seqs{of.rows(), found->row}.last_kept(own.seq));
  auto res = std::make_shared<search_own>();
  res->request = what;
  res->first = std::max(above, last - std::min(last, search_max)) + 1;
  for (auto seq = res->first; seq <= last; ++seq) {
    TRY(pos, of.channels().locate(*found, seq));
    res->positions.push_back(pos);
  }
  return res;
}

} // namespace jindou::storage
