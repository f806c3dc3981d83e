#include "storage/state/overlays/channel_overlay.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/try.hpp"
#include "storage/schema/columns.hpp"

#include <algorithm>
#include <array>

namespace jindou::storage {

namespace {

cached_channel& cached(channel& x) {
  return static_cast<cached_channel&>(x);
}

std::array<value, 2> cached_key(std::int64_t number, std::string_view text) {
  return {number, std::string{text}};
}

sender_notes& notes_of(cached_channel& x) {
  if (!x.senders)
    x.senders = std::make_unique<sender_notes>();
  return *x.senders;
}

} // namespace

channel_overlay::channel_overlay(const replica_context& shared, cut_row& mark)
    : shared_(shared),
      mark_(mark),
      cache_(shared.clean),
      compaction_(cache_, mark.rep) {
  // nop
}

result<channel*> channel_overlay::find(std::uint8_t type, std::string_view id) {
  shared_.clean.shrink();
  if (auto x = cache_.find(type, id)) {
    cache_.used(*x);
    return x;
  }
  const auto key = cached_key(type, id);
  if (shared_.rows.find(missing_, key, {}) != row_cache::outcome::unknown)
    return nullptr;
  auto res = take(shared_.tables->channel(mark_.rep, type, id));
  if (res && *res == nullptr)
    shared_.rows.add(missing_, key, {});
  return res;
}

result<channel*> channel_overlay::find(chan_t chan_no) {
  shared_.clean.shrink();
  if (auto x = cache_.find(chan_no)) {
    cache_.used(*x);
    return x;
  }
  if (chan_no == 0 || chan_no >= mark_.next_chan)
    return nullptr;
  return take(shared_.tables->channel(mark_.rep, chan_no));
}

/// Adds the channel in `row` to the cache, after reading its head (its last
/// sequence number and newest index block). Returns null if there is no row.
result<channel*> channel_overlay::take(result<std::optional<channel_row>> row) {
  TRY(row);
  if (!*row)
    return nullptr;
  // The cache has this channel number under another key, so a row is corrupt.
  if (cache_.find((*row)->chan_no))
    return damaged("row of a channel");
  TRY(head, shared_.tables->head(mark_.rep, (*row)->chan_no));
  auto& res
    = cache_.add(std::move(**row), std::move(head).value_or(channel_head{}));
  cache_.used(res);
  return &res;
}

channel* channel_overlay::make(const channel_key& key, std::uint64_t time) {
  shared_.rows.forget(missing_, cached_key(key.type, key.id));
  channel_row row;
  row.chan_no = mark_.next_chan++;
  row.key = key;
  row.created = row.updated = time;
  auto& res = cache_.add(std::move(row), {});
  touch(res);
  return &res;
}

void channel_overlay::touch(channel& x) {
  auto& c = cached(x);
  if (on_change_)
    on_change_(c.row.key.type, c.row.key.id);
  if (c.row_open)
    return;
  c.row_open = true;
  touched_.push_back(c.row.chan_no);
  cache_.used(c);
}

/// Channels are never deleted, and a new one is in `touched_` or `sealed_`
/// until the table has it.
result<void> channel_overlay::add_names(first_names& to) {
  for (const auto* unsaved : {&touched_, &sealed_})
    for (const auto chan_no : *unsaved)
      to.add(cache_.find(chan_no)->row.key);
  return to.add_sorted([this](const auto& from, const auto& visit) {
    return shared_.tables->scan_channels(mark_.rep, from, visit);
  });
}

// -- messages -----------------------------------------------------------------

void channel_overlay::append(channel& x, position pos, std::uint16_t hint,
                             std::string_view sender) {
  auto& c = cached(x);
  auto& head = c.head;
  head.open.push(pos, hint);
  ++head.last_seq;
  if (head.open.full()) {
    c.full.push_back(std::move(head.open));
    head.open.clear();
    ++compaction_.left().full_blocks;
  }
  pending_.push_back({c.row.chan_no, head.last_seq, pos, hint});
  if (!sender.empty() && notes_of(c).sent(sender, head.last_seq))
    ++compaction_.left().senders;
  if (!sender.empty())
    newest_senders_.add(c.row.chan_no, head.last_seq, sender);
  if (on_change_)
    on_change_(c.row.key.type, c.row.key.id);
  if (c.listed)
    // The channel now has unsaved changes, so take it off the eviction list.
    cache_.used(c);
}

void channel_overlay::drop_sender(channel& x, std::string_view uid) {
  if (notes_of(cached(x)).sent(uid, 0))
    ++compaction_.left().senders;
  newest_senders_.clear();
  lost_sender_.push_back(x.row.chan_no);
  touch(x); // keeps the note in the cache until the next state checkpoint
}

/// Row ids increase with sequence numbers, so a binary search works.
result<message_seq> channel_overlay::last_unnoted(channel& of) {
  auto& x = cached(of);
  if (x.unnoted)
    return *x.unnoted;
  message_seq low = 0;
  auto high = unnoted_to_ == 0 ? low : x.head.last_seq;
  while (low < high) {
    // Start the binary search at sequence number 1, because most channels have
    // no message from the time before the store recorded senders.
    auto middle = low == 0 ? 1 : high - (high - low) / 2;
    TRY(at, locate(x, middle));
    if (at <= unnoted_to_)
      low = middle;
    else
      high = middle - 1;
  }
  x.unnoted = low;
  return low;
}

void channel_overlay::found_last(channel& x, std::string_view uid,
                                 last_sent found) {
  auto& c = cached(x);
  if (notes_of(c).found(uid, found))
    ++compaction_.left().senders;
  compaction_.await(c);
}

result<position> channel_overlay::locate(channel& x, message_seq seq) {
  if (seq <= x.row.removed_to)
    return position{0};
  auto i = static_cast<unsigned>((seq - 1) % position_block::capacity);
  auto block = block_of(x, seq);
  if (block)
    return (*block)->at(i);
  if (!is_damage(block.error()))
    return block.error();
  auto no = static_cast<std::uint32_t>((seq - 1) / position_block::capacity);
  if (shared_.damage != nullptr)
    shared_.damage->add({table::ix, ix_key(mark_.rep, x.row.chan_no, no),
                         words_of(x.row.key, seq - i) + " and 63 behind it"});
  return position{0};
}

result<const position_block*> channel_overlay::block_of(channel& x,
                                                        message_seq seq) {
  auto& c = cached(x);
  // The number can come from a row, and rows can come from another node.
  if (seq == 0 || seq > c.head.last_seq)
    return damaged("a row names a message that its channel does not have");
  auto no = static_cast<std::uint32_t>((seq - 1) / position_block::capacity);
  if (no == c.open_block_no())
    return &c.head.open;
  if (no >= c.first_full)
    return &c.full[no - c.first_full];
  return stored_block(ix_key(mark_.rep, c.row.chan_no, no));
}

result<const position_block*> channel_overlay::stored_block(std::int64_t key) {
  if (key == memo_key_)
    return &memo_;
  TRY(block, shared_.tables->block(key));
  if (!block || !block->full())
    return damaged("position block is missing");
  memo_ = std::move(*block);
  memo_key_ = key;
  return &memo_;
}

result<byte_vector> channel_overlay::record_at(position pos) {
  return shared_.tables->record_at(pos);
}

void channel_overlay::pass_over(const channel& of, message_seq seq,
                                position pos) {
  if (shared_.damage != nullptr && pos != 0)
    shared_.damage->add(
      {table::log, static_cast<std::int64_t>(pos), words_of(of.row.key, seq)});
}

// -- state checkpoints --------------------------------------------------------

void channel_overlay::seal(state_change& to) {
  seal_journal(to);
  for (auto chan_no : touched_) {
    auto* c = cache_.find(chan_no);
    JINDOU_ASSERT(c != nullptr && c->row_open);
    c->row_open = false;
    c->row_sealed = true;
    to.puts.push_back(put_of(c->row, chan_key(mark_.rep, chan_no), mark_.rep));
  }
  sealed_ = std::move(touched_);
  touched_.clear();
}

/// Older journal rows may still name a dropped sender. So the new row records
/// the deletion, and the next journal compaction repeats it.
void channel_overlay::seal_senders(cached_channel& of, journal& into,
                                   state_change& to) const {
  if (!of.senders)
    return;
  of.senders->seal([&](std::string_view uid, message_seq seq) {
    into.senders.push_back({of.row.chan_no, seq, uid});
    if (seq == 0)
      to.drops.push_back(
        {table::sender,
         {chan_key(mark_.rep, of.row.chan_no), std::string{uid}}});
  });
}

void channel_overlay::seal_journal(state_change& to) {
  if (pending_.empty() && lost_sender_.empty())
    return;
  auto order
    = [](const journal_entry& x) { return std::pair{x.chan_no, x.seq}; };
  std::ranges::sort(pending_, {}, order);
  auto changed = std::exchange(lost_sender_, {});
  for (auto& x : pending_)
    if (changed.empty() || changed.back() != x.chan_no)
      changed.push_back(x.chan_no);
  std::ranges::sort(changed);
  journal all;
  for (auto chan_no : changed) {
    auto* c = cache_.find(chan_no);
    JINDOU_ASSERT(c != nullptr);
    c->cut_seq = c->head.last_seq;
    compaction_.await(*c);
    seal_senders(*c, all, to);
  }
  for (const auto& x : all.senders)
    compaction_.left().has_dropped_sender |= x.seq == 0;
  all.entries = std::move(pending_);
  auto blob = encode_journal(all);
  compaction_.left().journal_bytes += blob.size();
  to.puts.push_back(
    {table::journal, {serial_key(mark_.rep, mark_.cut_no), std::move(blob)}});
  pending_.clear();
}

void channel_overlay::done() {
  for (auto chan_no : sealed_) {
    auto* c = cache_.find(chan_no);
    JINDOU_ASSERT(c != nullptr);
    c->row_sealed = false;
    cache_.used(*c);
  }
  sealed_.clear();
}

// -- loading ------------------------------------------------------------------

result<void> channel_overlay::load() {
  TRY(check_channels());
  TRY(unnoted_to, shared_.tables->unnoted_to(mark_.rep));
  unnoted_to_ = unnoted_to;
  auto add = [this](const state_tables::journal_row& row) -> result<void> {
    if (row.cut_no > mark_.cut_no)
      return damaged("journal");
    compaction_.left().journal_bytes += row.bytes;
    return replay(row);
  };
  return shared_.tables->each_journal(mark_.rep, state_tables::if_corrupt::fail,
                                      add);
}

/// Checks that the counter for new channel numbers (`next_chan`) is one more
/// than the highest stored channel number. This must hold, because the counter
/// is saved together with the channels, and channels are never deleted. With a
/// counter that is too low, a new channel would overwrite an existing one.
result<void> channel_overlay::check_channels() const {
  TRY(last, shared_.tables->last_channel(mark_.rep));
  if (last + 1 != mark_.next_chan)
    return damaged("number of channels in the cut row");
  return {};
}

/// Adds the messages that one journal row lists to their cached channels, when
/// the replica is loaded. After an interrupted journal compaction, a channel
/// may already have some of these messages.
result<void> channel_overlay::replay(const journal& from) {
  cached_channel* x = nullptr;
  for (auto& entry : from.entries) {
    if (x == nullptr || x->row.chan_no != entry.chan_no) {
      TRY(found, await_compaction(entry.chan_no));
      x = found;
    }
    auto& head = x->head;
    if (entry.seq <= head.last_seq)
      continue;
    if (entry.seq != head.last_seq + 1 || entry.pos < head.open.last())
      return damaged("journal entry does not follow the head");
    append(*x, entry.pos, entry.hint, {});
    x->cut_seq = head.last_seq;
  }
  // The replayed entries came from the journal, so do not write them to it
  // again.
  pending_.clear();
  return replay_senders(from);
}

result<cached_channel*> channel_overlay::await_compaction(chan_t chan_no) {
  TRY(found, find(chan_no));
  if (found == nullptr)
    return damaged("channel of a journal entry is missing");
  auto& x = cached(*found);
  compaction_.await(x);
  return &x;
}

result<void> channel_overlay::replay_senders(const journal& from) {
  for (auto& sender : from.senders) {
    compaction_.left().has_dropped_sender |= sender.seq == 0;
    if (sender.seq == 0)
      TRY(await_compaction(sender.chan_no));
    auto* x = cache_.find(sender.chan_no);
    if (x == nullptr || !x->awaits_fold)
      return damaged("journal names a sender without a message");
    if (notes_of(*x).found(sender.uid, {sender.seq, sender.seq != 0}))
      ++compaction_.left().senders;
  }
  return {};
}

} // namespace jindou::storage
