#include "messages/counter.hpp"
#include "messages/hash.hpp"
#include "storage/state/applier.hpp"

#include <algorithm>

// Reads of the applied state. Each answers exactly once.

namespace jindou::storage {

namespace {

std::uint64_t hash_of(const channel_key& key) {
  return hash_of_channel(key.type, key.id);
}

channel_key person(const std::string& uid) {
  return {channel_type::person, uid};
}

/// Records that are looked through at once for their sender: 32 blocks, so that
/// nobody waits for a long channel.
constexpr message_seq search_max = 2'048;

/// The seqs of a range, within what there is.
struct seq_range {
  message_seq first = 1;
  message_seq last = 0;
};

seq_range clamp(const history_range& x, const channel_head& head) {
  seq_range res;
  res.first = std::max({x.first, head.first_seq, message_seq{1}});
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

// -- what one replica says ----------------------------------------------------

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
  auto key = person(what.owner);
  auto found = of.channels().find(key.type, key.id);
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

result<channel_end> end_of(const channel_key& key, state& of) {
  auto found = of.channels().find(key.type, key.id);
  if (!found)
    return found.error();
  if (*found == nullptr || (*found)->head.last_seq == 0)
    return channel_end{};
  auto last_seq = (*found)->head.last_seq;
  auto last_at = of.channels().locate(**found, last_seq);
  if (!last_at)
    return last_at.error();
  return channel_end{last_seq, *last_at};
}

/// Turns seqs into positions; never beyond what was applied.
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
  if (auto& uid = what->range.own_of; !uid.empty()) {
    auto own = of.channels().last_of(from, uid);
    if (!own)
      return own.error();
    res->own_seq = own->seq > what->range.own_above ? own->seq : 0;
  }
  auto range = clamp(what->range, from.head);
  for (auto seq = range.first; seq <= range.last; ++seq) {
    auto pos = of.channels().locate(from, seq);
    if (!pos)
      return pos.error();
    res->seqs.push_back(seq);
    res->positions.push_back(*pos);
  }
  return res;
}

/// Says which records must be looked at before the last message of the one who
/// asks is known: some of those that nobody has noted; null = none.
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

} // namespace

// -- which one is asked, and what its faults cost -----------------------------

/// Returns the replica that keeps a key, ready to be asked.
jindou::result<std::size_t> applier_state::replica_for(std::uint64_t hash) {
  if (dead_)
    return errc::disk_failed;
  auto index = by_group_.find((*options_.groups)[slot_of(hash)]);
  if (index == by_group_.end())
    return errc::not_leader;
  if (!usable(index->second))
    return errc::corrupt;
  return index->second;
}

template <class Fetch>
void applier_state::answer_fetch(const Fetch& what, std::uint64_t hash) {
  auto index = replica_for(hash);
  if (!index)
    return what.answer->answer(index.error());
  auto view = view_of(what, *replicas_[*index].store);
  if (!view)
    return what.answer->answer(failed(*index, view.error()));
  what.answer->answer(std::move(*view));
}

void applier_state::on_fetch_user(const fetch_user& what) {
  // The record of (uid, person) may lie in another group than the user, and
  // what is damaged there is no fault of this one.
  auto key = person(what.uid);
  auto other = replica_for(hash_of(key));
  if (!other)
    return what.answer->answer(other.error());
  auto mine = replica_for(hash_of_user(what.uid));
  if (!mine)
    return what.answer->answer(mine.error());
  auto view = view_of(what, *replicas_[*mine].store);
  if (!view)
    return what.answer->answer(failed(*mine, view.error()));
  auto record = replicas_[*other].store->channels().find(key.type, key.id);
  if (!record)
    return what.answer->answer(failed(*other, record.error()));
  if (*record != nullptr)
    view->channel_flags = (*record)->row.flags;
  what.answer->answer(std::move(*view));
}

void applier_state::on_fetch_channel(const fetch_channel& what) {
  answer_fetch(what, hash_of(what.channel));
}

void applier_state::on_fetch_person(const fetch_person& what) {
  answer_fetch(what, hash_of(person(what.owner)));
}

void applier_state::on_fetch_conversations(const fetch_conversations& what) {
  answer_fetch(what, hash_of_user(what.uid));
}

void applier_state::on_fetch_members(const fetch_members& what) {
  answer_fetch(what, hash_of(what.channel));
}

/// A damaged group costs its channels, not the answer.
void applier_state::on_fetch_ends(const fetch_ends& what) {
  std::vector<channel_end> res;
  res.reserve(what.channels.size());
  for (auto& key : what.channels) {
    auto& end = res.emplace_back();
    auto index = replica_for(hash_of(key));
    if (!index)
      continue;
    if (auto found = end_of(key, *replicas_[*index].store))
      end = *found;
    else
      failed(*index, found.error());
  }
  if (dead_)
    return what.answer->answer(errc::disk_failed);
  what.answer->answer(std::move(res));
}

// -- history ------------------------------------------------------------------

void applier_state::on_history(const history_request_ptr& what) {
  auto index = replica_for(hash_of(what->range.channel));
  if (!index)
    return what->answer->answer(index.error());
  auto search = search_for(what, *replicas_[*index].store);
  if (!search)
    return what->answer->answer(failed(*index, search.error()));
  if (*search)
    return self_->send(next_reader(), std::move(*search));
  auto rows = resolve(what, *replicas_[*index].store);
  if (!rows)
    return what->answer->answer(failed(*index, rows.error()));
  options_.counters->add(counter::history_reads);
  if (!(*rows)->positions.empty())
    return self_->send(next_reader(), std::move(*rows));
  auto all = std::move(what->so_far);
  all.last_seq = (*rows)->last_seq;
  all.own_seq = (*rows)->own_seq;
  what->answer->answer(std::move(all));
}

reader_actor& applier_state::next_reader() {
  return options_.readers[next_reader_++ % options_.readers.size()];
}

/// Notes what was found, so that nobody looks there again, and goes on.
void applier_state::on_searched(const search_own& x) {
  auto& range = x.request->range;
  auto index = replica_for(hash_of(range.channel));
  if (!index)
    return x.request->answer->answer(index.error());
  auto& of = *replicas_[*index].store;
  auto to = of.channels().find(range.channel.type, range.channel.id);
  if (!to || *to == nullptr)
    return x.request->answer->answer(to ? errc::corrupt
                                        : failed(*index, to.error()));
  auto last = x.found != 0 ? last_sent{x.found, true}
                           : last_sent{x.first - 1, x.first == 1};
  of.channels().found_last(**to, range.own_of, last);
  folds_.waits(*index, {of.fold().waiting(), false}, self_->clock().now());
  plan_tick();
  on_history(x.request);
}

} // namespace jindou::storage
