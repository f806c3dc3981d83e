#include "storage/state/state_views.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::storage {

namespace {

/// Records that are looked through at once for their sender: 32 blocks, so that
/// nobody waits for a long channel.
constexpr message_seq search_max = 2'048;

/// The seqs of a range, within what there is.
struct seq_range {
  message_seq first = 1;
  message_seq last = 0;
};

seq_range clamp(const history_range& x, const channel& in) {
  const auto& head = in.head;
  seq_range res;
  res.first
    = std::max({x.first, head.first_seq, message_seq{in.row.hidden_to} + 1});
  res.last = x.last == 0 ? head.last_seq : std::min(x.last, head.last_seq);
  message_seq limit = std::min(x.limit, limits::history_rows_max);
  if (res.last < res.first || limit == 0)
    return {};
  if (x.which == history_range::order::newest)
    res.first = std::max(res.first, res.last - std::min(res.last, limit) + 1);
  else
    res.last = std::min(res.last, res.first + limit - 1);
  return res;
}

} // namespace

result<user_view> view_of(const fetch_user& what, replica_store& mine) {
  user_view res;
  auto user = mine.users().user(what.uid);
  if (!user)
    return user.error();
  res.exists = user->has_value();
  if (what.device_flag >= 0 && what.device_flag <= 255) {
    auto flag = static_cast<std::uint8_t>(what.device_flag);
    auto device = mine.users().device(what.uid, flag);
    if (!device)
      return device.error();
    if (auto& x = *device)
      res.asked_device = user_view::device{x->level, std::move(x->token)};
  }
  if (what.with_tokens && res.exists) {
    auto tokens = mine.users().tokens(what.uid);
    if (!tokens)
      return tokens.error();
    res.tokens = *std::move(tokens);
  }
  return res;
}

result<channel_view> view_of(const fetch_channel& what, state& of) {
  channel_view res;
  auto found = of.channels().find(what.channel.type, what.channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return res;
  auto& row = (*found)->row;
  res.flags = row.flags;
  res.chan_no = row.chan_no;
  res.last_seq = (*found)->head.last_seq;
  if (!what.with_lists)
    return res;
  auto counts = row.counts;
  std::vector<std::string>* lists[]
    = {&res.subscribers, &res.denied, &res.allowed};
  for (std::size_t i = 0; i < counts.size(); ++i) {
    if (counts[i] == 0)
      continue;
    auto uids = of.lists().list(res.chan_no, static_cast<command::list>(i));
    if (!uids)
      return uids.error();
    *lists[i] = std::move(*uids);
  }
  return res;
}

result<person_view> view_of(const fetch_person& what, state& of) {
  person_view res;
  auto found = of.channels().find(channel_type::person, what.owner);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return res;
  auto chan_no = (*found)->row.chan_no;
  auto denied = of.lists().has(chan_no, command::list::deny, what.sender);
  if (!denied)
    return denied.error();
  auto allowed = of.lists().has(chan_no, command::list::allow, what.sender);
  if (!allowed)
    return allowed.error();
  auto size
    = (*found)->row.counts[static_cast<std::size_t>(command::list::allow)];
  return person_view{*denied, *allowed, size > 0};
}

result<std::vector<conversation_view>> view_of(const fetch_conversations& what,
                                               state& of) {
  auto rows
    = of.users().conversations(what.uid, what.kind, what.after, what.limit);
  if (!rows)
    return rows.error();
  std::vector<conversation_view> res;
  for (auto& x : *rows)
    res.push_back({std::move(x.channel), x.read_to, x.deleted_at, x.updated});
  return res;
}

result<std::vector<list_member>> view_of(const fetch_members& what, state& of) {
  auto found = of.channels().find(what.channel.type, what.channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return std::vector<list_member>{};
  return of.lists().members((*found)->row.chan_no, what.list, what.after,
                            what.limit);
}

result<std::vector<std::string>> view_of(const fetch_unopened& what,
                                         state& of) {
  std::vector<std::string> res;
  for (auto& uid : what.uids) {
    auto row = of.users().conversation(uid, what.channel);
    if (!row)
      return row.error();
    if (!*row)
      res.push_back(uid);
  }
  return res;
}

result<channel_end> end_of(const channel_key& key, state& of) {
  auto found = of.channels().find(key.type, key.id);
  if (!found)
    return found.error();
  if (*found == nullptr || (*found)->head.last_seq == 0)
    return channel_end{};
  auto last_seq = (*found)->head.last_seq;
  if (last_seq <= (*found)->row.hidden_to)
    return channel_end{last_seq, 0, 0};
  auto last_at = of.channels().locate(**found, last_seq);
  if (!last_at)
    return last_at.error();
  auto& last_id = (*found)->last_id;
  if (last_id == 0) {
    auto rec = of.channels().record_at(*last_at);
    if (!rec)
      return rec.error();
    // Without its crc: a damaged payload does not move a chat.
    if (auto last = command::decode_append(*rec))
      last_id = last->message_id;
  }
  return channel_end{last_seq, *last_at, last_id};
}

result<read_rows_ptr> resolve(const history_request_ptr& what, state& of) {
  auto res = std::make_shared<read_rows>();
  res->request = what;
  auto& key = what->range.channel;
  auto found = of.channels().find(key.type, key.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return res;
  auto& from = **found;
  res->last_seq = from.head.last_seq;
  what->so_far.hidden_to = from.row.hidden_to;
  if (auto& uid = what->range.own_of; !uid.empty()) {
    auto own = of.channels().last_of(from, uid);
    if (!own)
      return own.error();
    res->own_seq = own->seq > what->range.own_above ? own->seq : 0;
  }
  auto range = clamp(what->range, from);
  for (auto seq = range.first; seq <= range.last; ++seq) {
    auto pos = of.channels().locate(from, seq);
    if (!pos)
      return pos.error();
    res->seqs.push_back(seq);
    res->positions.push_back(*pos);
  }
  return res;
}

result<search_own_ptr> search_for(const history_request_ptr& what, state& of) {
  const auto& uid = what->range.own_of;
  auto above = what->range.own_above;
  if (uid.empty())
    return search_own_ptr{};
  auto& key = what->range.channel;
  auto found = of.channels().find(key.type, key.id);
  if (!found)
    return found.error();
  if (*found == nullptr || (*found)->head.last_seq <= above)
    return search_own_ptr{};
  auto own = of.channels().last_of(**found, uid);
  if (!own)
    return own.error();
  if (own->exact || own->seq <= above)
    return search_own_ptr{};
  auto res = std::make_shared<search_own>();
  res->request = what;
  res->first = std::max(above, own->seq - std::min(own->seq, search_max)) + 1;
  for (auto seq = res->first; seq <= own->seq; ++seq) {
    auto pos = of.channels().locate(**found, seq);
    if (!pos)
      return pos.error();
    res->positions.push_back(*pos);
  }
  return res;
}

} // namespace jindou::storage
