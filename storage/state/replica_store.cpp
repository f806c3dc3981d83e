#include "storage/state/replica_store.hpp"

#include "messages/assert.hpp"

namespace jindou::storage {

replica_store::replica_store(state_tables& tables, clean_channels& clean,
                             const replica_start& from, dedupe_limits limits,
                             std::uint64_t salt, position unnoted_to,
                             damage_list* damage)
    : state(from.cut, limits, salt),
      tables_(tables),
      clean_(clean),
      unnoted_to_(unnoted_to),
      damage_(damage),
      group_(from.row.group),
      cache_(clean),
      members_(tables, from.row.rep) {
  JINDOU_ASSERT(mark_.rep == from.row.rep);
  sealed_applied_ = mark_.applied;
}

// -- channels -----------------------------------------------------------------

result<channel*> replica_store::find(std::uint8_t type, std::string_view id) {
  clean_.shrink();
  if (auto x = cache_.find(type, id)) {
    cache_.used(*x);
    return x;
  }
  auto res = take(tables_.channel(rep(), type, id));
  if (!res)
    return res.error();
  return *res;
}

result<channel*> replica_store::find(chan_t chan_no) {
  clean_.shrink();
  if (auto x = cache_.find(chan_no)) {
    cache_.used(*x);
    return x;
  }
  if (chan_no == 0 || chan_no >= mark_.next_chan)
    return nullptr;
  auto res = take(tables_.channel(rep(), chan_no));
  if (!res)
    return res.error();
  return *res;
}

/// Brings a channel into memory whose row was read.
result<cached_channel*>
replica_store::take(result<std::optional<channel_row>> row) {
  if (!row)
    return row.error();
  if (!*row)
    return nullptr;
  if (cache_.find((*row)->chan_no)) // is known by another name
    return damaged("row of a channel");
  auto head = tables_.head(rep(), (*row)->chan_no);
  if (!head)
    return head.error();
  auto& res
    = cache_.add(std::move(**row), std::move(*head).value_or(channel_head{}));
  cache_.used(res);
  return &res;
}

channel* replica_store::make(const channel_key& key, std::uint64_t time) {
  channel_row row;
  row.chan_no = mark_.next_chan++;
  row.key = key;
  row.created = row.updated = time;
  auto& res = cache_.add(std::move(row), {});
  touch(res);
  return &res;
}

void replica_store::touch(channel& x) {
  auto& c = cached(x);
  if (c.row_open)
    return;
  c.row_open = true;
  touched_.push_back(c.row.chan_no);
  cache_.used(c);
}

void replica_store::append(channel& x, position pos, std::uint16_t hint,
                           std::string_view sender) {
  auto& c = cached(x);
  auto& head = c.head;
  head.open.push(pos, hint);
  ++head.last_seq;
  if (head.open.full()) {
    c.full.push_back(std::move(head.open));
    head.open.clear();
    ++full_blocks_;
  }
  pending_.push_back({c.row.chan_no, head.last_seq, pos, hint});
  if (!sender.empty() && notes_of(c).sent(sender, head.last_seq))
    ++noted_;
  if (c.listed)
    cache_.used(c); // no longer clean
}

sender_notes& replica_store::notes_of(cached_channel& x) {
  if (!x.senders)
    x.senders = std::make_unique<sender_notes>();
  return *x.senders;
}

result<last_sent> replica_store::last_of(channel& x, std::string_view uid) {
  auto& c = cached(x);
  if (c.senders)
    if (auto* note = c.senders->find(uid))
      return *note;
  auto row = tables_.last_of(rep(), c.row.chan_no, uid);
  if (!row)
    return row.error();
  if (*row)
    return **row;
  auto seq = last_unnoted(c);
  if (!seq)
    return seq.error();
  return last_sent{*seq, *seq == 0};
}

/// The last message whose sender nobody has noted: positions rise with seqs.
result<message_seq> replica_store::last_unnoted(cached_channel& x) {
  if (x.unnoted)
    return *x.unnoted;
  message_seq low = 0;
  auto high = unnoted_to_ == 0 ? low : x.head.last_seq;
  while (low < high) {
    auto middle = low == 0 ? 1 : high - (high - low) / 2; // most have none
    auto at = locate(x, middle);
    if (!at)
      return at.error();
    if (*at <= unnoted_to_)
      low = middle;
    else
      high = middle - 1;
  }
  x.unnoted = low;
  return low;
}

void replica_store::found_last(channel& x, std::string_view uid,
                               last_sent found) {
  auto& c = cached(x);
  if (notes_of(c).found(uid, found))
    ++noted_;
  await_fold(c);
}

result<position> replica_store::locate(channel& x, message_seq seq) {
  auto& c = cached(x);
  JINDOU_ASSERT(seq >= 1 && seq <= c.head.last_seq);
  auto block = static_cast<std::uint32_t>((seq - 1) / position_block::capacity);
  auto i = static_cast<unsigned>((seq - 1) % position_block::capacity);
  if (block == c.open_block_no())
    return c.head.open.at(i);
  if (block >= c.first_full)
    return c.full[block - c.first_full].at(i);
  auto key = ix_key(rep(), c.row.chan_no, block);
  auto stored = stored_block(key);
  if (stored)
    return (*stored)->at(i);
  if (!is_damage(stored.error()))
    return stored.error();
  if (damage_ != nullptr)
    damage_->add(
      {table::ix, key, words_of(c.row.key, seq - i) + " and 63 behind it"});
  return position{0};
}

result<const position_block*> replica_store::stored_block(std::int64_t key) {
  if (key == memo_key_)
    return &memo_;
  auto block = tables_.block(key);
  if (!block)
    return block.error();
  if (!*block || !(*block)->full())
    return damaged("position block is missing");
  memo_ = std::move(**block);
  memo_key_ = key;
  return &memo_;
}

void replica_store::note_entry(raft::log_index index, position pos,
                               std::uint16_t hint) {
  JINDOU_ASSERT((index - 1) % position_block::capacity == log_open_.size());
  log_open_.push(pos, hint);
  if (!log_open_.full())
    return;
  auto no = (index - 1) / position_block::capacity;
  log_full_.push_back({no, log_open_.encode(), false});
  log_open_.clear();
}

result<byte_vector> replica_store::record_at(position pos) {
  return tables_.record_at(pos);
}

void replica_store::pass_over(const channel& of, message_seq seq,
                              position pos) {
  if (damage_ != nullptr && pos != 0)
    damage_->add(
      {table::log, static_cast<std::int64_t>(pos), words_of(of.row.key, seq)});
}

result<position_block> replica_store::block_of(chan_t chan_no,
                                               std::uint64_t seq) {
  auto no = (seq - 1) / position_block::capacity;
  if (chan_no == 0) {
    if (no == mark_.applied / position_block::capacity)
      return log_open_;
    for (auto& x : log_full_)
      if (x.no == no)
        return *position_block::decode(x.bytes);
    auto stored = stored_block(log_ix_key(rep(), no));
    if (!stored)
      return stored.error();
    return **stored;
  }
  auto found = find(chan_no);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return damaged("channel is missing");
  auto& c = cached(**found);
  if (no == c.open_block_no())
    return c.head.open;
  if (no >= c.first_full)
    return c.full[no - c.first_full];
  auto stored
    = stored_block(ix_key(rep(), chan_no, static_cast<std::uint32_t>(no)));
  if (!stored)
    return stored.error();
  return **stored;
}

// -- lists --------------------------------------------------------------------

result<bool> replica_store::has(chan_t chan_no, command::list list,
                                std::string_view uid) {
  return members_.has(chan_no, list, uid);
}

void replica_store::add(chan_t chan_no, command::list list,
                        const std::string& uid, std::uint64_t since) {
  members_.add(chan_no, list, uid, since);
}

void replica_store::remove(chan_t chan_no, command::list list,
                           const std::string& uid) {
  members_.remove(chan_no, list, uid);
}

void replica_store::clear(chan_t chan_no, command::list list) {
  members_.clear(chan_no, list);
}

result<std::vector<std::string>> replica_store::list(chan_t chan_no,
                                                     command::list which) {
  return members_.all(chan_no, which);
}

result<std::vector<list_member>> replica_store::members(chan_t chan_no,
                                                        command::list which,
                                                        std::string_view after,
                                                        std::size_t limit) {
  return members_.page(chan_no, which, after, limit);
}

// -- users and what belongs to them -------------------------------------------

result<std::optional<user_row>> replica_store::user(std::string_view uid) {
  if (auto x = users_.find(uid))
    return *x;
  return tables_.user(rep(), uid);
}

void replica_store::put(const user_row& x) {
  users_.set(x.uid, x);
}

result<std::optional<device_row>> replica_store::device(std::string_view uid,
                                                        std::uint8_t flag) {
  if (auto x = devices_.find(device_key{uid, flag}))
    return *x;
  return tables_.device(rep(), uid, flag);
}

void replica_store::put(const device_row& x) {
  devices_.set({x.uid, x.flag}, x);
}

result<std::vector<std::string>> replica_store::tokens(const std::string& uid) {
  auto rows = tables_.devices(rep(), uid);
  if (!rows)
    return rows.error();
  std::map<std::uint8_t, std::string> by_flag;
  for (auto& x : *rows)
    by_flag[x.flag] = std::move(x.token);
  auto& changes = devices_.changes(); // newer; devices are never deleted
  for (auto i = changes.lower_bound(device_key{uid, 0});
       i != changes.end() && i->first.first == uid; ++i)
    by_flag[i->first.second] = i->second.row->token;
  std::vector<std::string> res;
  for (auto& [flag, token] : by_flag)
    if (!token.empty())
      res.push_back(std::move(token));
  return res;
}

result<std::optional<conversation_row>>
replica_store::conversation(std::string_view uid, const channel_key& channel) {
  conversation_key key{uid, channel.type, channel.id};
  if (auto x = conversations_.find(key))
    return *x;
  return tables_.conversation(rep(), uid, channel);
}

void replica_store::put(const conversation_row& x) {
  conversations_.set({x.uid, x.channel.type, x.channel.id}, x);
}

/// What the table says, less what has changed since, and what is new: a row
/// that was dropped makes space for one more of the table.
result<std::vector<conversation_row>>
replica_store::conversations(std::string_view uid, std::uint8_t kind,
                             const channel_key& after, std::size_t limit) {
  auto& changes = conversations_.changes();
  conversation_key begin{uid, after.type, after.id};
  auto first = changes.upper_bound(begin);
  auto last = first;
  while (last != changes.end() && std::get<0>(last->first) == uid)
    ++last;
  auto most = limit + static_cast<std::size_t>(std::distance(first, last));
  auto rows = tables_.conversations_after(rep(), uid, kind, after, most);
  if (!rows)
    return rows;
  std::vector<conversation_row> res;
  auto stored = rows->begin();
  auto key_of = [](const conversation_row& x) {
    return conversation_key{x.uid, x.channel.type, x.channel.id};
  };
  for (auto i = first; res.size() < limit;) {
    if (i == last && stored == rows->end())
      break;
    if (i == last || (stored != rows->end() && key_of(*stored) < i->first)) {
      res.push_back(std::move(*stored++));
      continue;
    }
    if (stored != rows->end() && key_of(*stored) == i->first)
      ++stored;
    if (auto& row = (i++)->second.row; row && row->kind == kind)
      res.push_back(*row);
  }
  return res;
}

void replica_store::drop_conversation(const std::string& uid,
                                      const channel_key& channel) {
  conversations_.set({uid, channel.type, channel.id}, std::nullopt);
}

result<std::optional<std::string>>
replica_store::control(std::string_view name) {
  if (auto x = control_.find(name))
    return *x;
  return tables_.control(rep(), name);
}

void replica_store::put_control(const std::string& name, const std::string& x) {
  control_.set(name, x);
}

} // namespace jindou::storage
