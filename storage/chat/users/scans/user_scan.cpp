#include "storage/chat/users/scans/user_scan.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/streams/stream_owner.hpp"
#include "storage/chat/users/scans/user_rows.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Copying this many bytes of a record takes about as long as finding a row.
constexpr std::size_t scanned_bytes_per_read = 4'096;

/// A column is -1 if the user has no such row.
constexpr auto user_channels_sql
  = "SELECT k, type, id, "
    "coalesce((SELECT seq FROM sender WHERE k = c.k AND uid = ?3), -1), "
    "iif(members = 0, -1, coalesce((SELECT since FROM member "
    "WHERE k = c.k AND list = 0 AND uid = ?3), -1)), "
    "iif(allowed = 0, -1, coalesce((SELECT since FROM member "
    "WHERE k = c.k AND list = 2 AND uid = ?3), -1)) "
    "FROM channel c WHERE k BETWEEN ?1 AND ?2 ORDER BY k";

/// The user's conversations can be in another Raft group than their channels.
constexpr auto addressed_channels_sql
  = "SELECT id FROM conversation WHERE rep IN (SELECT rep FROM replica) "
    "AND uid = ? AND type = ? AND kind = ?";

/// True for the channel of the commands that were sent to the list of `uid`
/// alone. A uid with a comma gives the same id as a list of other users.
bool is_only_for(const channel_key& x, const std::string& uid) {
  return x.type == channel_type::temp && uid.find(',') == std::string::npos
         && x.id == temp_channel_id({&uid, 1});
}

std::optional<std::uint64_t> number_if_present(const statement& row, int at) {
  if (row.integer(at) < 0)
    return std::nullopt;
  return static_cast<std::uint64_t>(row.integer(at));
}

std::pair<chan_t, message_seq> journal_order(const journal_entry& x) {
  return {x.chan_no, x.seq};
}

} // namespace

scanned_store::scanned_store(connection db)
    : history(std::move(db)),
      tables(history.db()),
      channels(history.db(), user_channels_sql),
      addressed(history.db(), addressed_channels_sql) {
  // nop
}

result<raft::log_index> scanned_store::saved_index(group_id group) {
  if (history.open(group))
    return history.checkpoint().applied;
  return history.outcome() ? damaged("the group has no healthy replica")
                           : history.outcome().error();
}

result<bool> scanned_store::has_compacted(group_id group,
                                          raft::log_index index) {
  const auto held = tables.hold();
  TRY(held);
  TRY(saved_index(group));
  const auto& mark = history.checkpoint();
  if (mark.feature_level >= ninth_feature_level) {
    TRY(waits, tables.keyed().has_journal_to(mark.rep, index));
    if (waits)
      return false;
  }
  compacted[group] = mark.rep;
  return true;
}

bool is_chat_of(const channel_key& x, std::string_view uid) {
  if (x.type != channel_type::person && x.type != channel_type::agent)
    return false;
  const auto ends = split_channel_id(without_command_suffix(x.id));
  return ends && (ends->first == uid || ends->second == uid);
}

result<void> user_scan::step(const std::function<void()>& work) {
  TRY(held, store_.tables.hold());
  TRY(store_.saved_index(group_));
  // The rows that the scan must find can be in the new replica's row journal.
  if (const auto i = store_.compacted.find(group_);
      i != store_.compacted.end() && level() >= ninth_feature_level
      && i->second != store_.history.checkpoint().rep)
    return error{fault::gone, 0, 0, "a snapshot has replaced the replica"};
  outcome_ = {};
  reads_ = 0;
  block_ = {};
  if (std::exchange(rep_, store_.history.checkpoint().rep) != rep_) {
    unnoted_to_ = with_unnoted_ ? or_absent(store_.tables.unnoted_to(rep_)) : 0;
    has_journal_ = false;
  }
  work();
  TRY(outcome_);
  TRY(store_.history.outcome());
  return held.commit();
}

void user_scan::load_journal() {
  if (std::exchange(has_journal_, true))
    return;
  journal_.clear();
  journal_sent_.clear();
  auto add = [this](const journal& x) {
    journal_.insert(journal_.end(), x.entries.begin(), x.entries.end());
    for (const auto& sender : x.senders)
      if (sender.uid == uid_)
        journal_sent_[sender.chan_no] = sender.seq;
    return result<void>{};
  };
  if (outcome_)
    outcome_
      = store_.tables.each_journal(rep_, state_tables::if_corrupt::fail, add);
  std::erase_if(journal_sent_, [](const auto& x) { return x.second == 0; });
  std::ranges::sort(journal_, {}, journal_order);
}

bool user_scan::visit_rows(
  row_range& range, const std::function<bool(const row_values&)>& visit) {
  const auto from = range;
  auto wanted = true;
  ++reads_;
  auto done = rows().scan(from, [&](const row_values& row) {
    count_next_row();
    wanted = visit(row) && !exhausted();
    if (!wanted)
      continue_after(range, row);
    return wanted;
  });
  if (!done && outcome_)
    outcome_ = done;
  return done && wanted;
}

std::optional<user_channel> user_scan::next_channel(chan_t& no) {
  const auto end = store_.history.checkpoint().next_chan;
  // Any channel can have messages from before the store recorded senders.
  if (!only_channels_ || unnoted_to_ != 0)
    return first_channel_before(end, no);
  for (auto i = only_channels_->lower_bound(no); i != only_channels_->end();
       ++i) {
    no = *i;
    if (auto res = first_channel_before(*i + 1, no); res || exhausted())
      return res;
  }
  no = end;
  return std::nullopt;
}

std::optional<user_channel> user_scan::first_channel_before(chan_t end,
                                                            chan_t& no) {
  std::optional<user_channel> res;
  if (no >= end)
    return res;
  load_journal();
  auto& rows = store_.channels;
  rows.bind(chan_key(rep_, no), chan_key(rep_, end - 1),
            std::string_view{uid_});
  while (!res && !exhausted()) {
    if (!or_absent(rows.step())) {
      no = end;
      break;
    }
    ++reads_;
    res = examine(rows);
    no = static_cast<chan_t>(rows.integer(0) & chan_max) + (res ? 0 : 1);
  }
  rows.reset();
  return res;
}

std::optional<user_channel> user_scan::whole_channel(const channel_key& key) {
  ++reads_;
  const auto row = or_absent(store_.tables.channel(rep_, key.type, key.id));
  auto stored = row ? store_.history.channel_at(row->chan_no) : std::nullopt;
  if (!stored)
    return std::nullopt;
  load_journal();
  user_channel res;
  res.stored = *std::move(stored);
  res.last_seq = res.last_relevant = std::max<message_seq>(
    res.stored.head.last_seq, last_in_journal(res.stored.row.chan_no));
  res.chat = true;
  return res;
}

/// Returns 0 if the journal has no message of the channel.
message_seq user_scan::last_in_journal(chan_t no) const {
  const auto end = std::ranges::lower_bound(
    journal_, std::pair<chan_t, message_seq>{no + 1, 0}, {}, journal_order);
  return end != journal_.begin() && std::prev(end)->chan_no == no
           ? std::prev(end)->seq
           : 0;
}

std::optional<user_channel> user_scan::examine(const statement& row) {
  const auto no = static_cast<chan_t>(row.integer(0) & chan_max);
  const channel_key key{static_cast<std::uint8_t>(row.integer(1)),
                        std::string{row.text(2)}};
  auto sent = number_if_present(row, 3);
  if (auto i = journal_sent_.find(no); i != journal_sent_.end())
    sent = std::max(sent.value_or(0), i->second);
  user_channel res;
  res.own = key.type == channel_type::person && key.id == uid_;
  res.chat = is_chat_of(key, uid_) || is_only_for(key, uid_);
  res.addressed = !res.chat && is_addressed(key);
  res.has_sender_row = sent.has_value();
  res.subscribed = number_if_present(row, 4);
  res.allowed = number_if_present(row, 5);
  const auto named = res.own || res.chat || res.addressed || sent
                     || res.subscribed || res.allowed
                     || (key.type == channel_type::customer_service
                         && visitor_of(key.id) == uid_);
  auto stored
    = named || unnoted_to_ != 0 ? store_.history.channel_at(no) : std::nullopt;
  if (!stored)
    return std::nullopt;
  reads_ += 2;
  res.stored = *std::move(stored);
  res.last_seq
    = std::max<message_seq>(res.stored.head.last_seq, last_in_journal(no));
  res.last_relevant = res.last_seq;
  if (!res.chat && !res.addressed)
    res.last_relevant
      = sent ? std::min(*sent, res.last_seq) : last_unnoted(res);
  return named || res.last_relevant != 0 ? std::optional{res} : std::nullopt;
}

/// The node does not store the list of receivers, but gives each of them a
/// conversation.
bool user_scan::is_addressed(const channel_key& x) {
  if (!with_addressed_ || !is_for_listed_receivers(x))
    return false;
  if (!addressed_) {
    addressed_.emplace();
    auto& ids = store_.addressed;
    ids.bind(std::string_view{uid_}, x.type,
             command::conversation_kind::command);
    while (or_absent(ids.step()))
      addressed_->emplace(ids.text(0));
    ids.reset();
  }
  return addressed_->contains(x.id);
}

bool user_scan::shares_streams(const user_channel& in,
                               const stored_message& x) {
  if (in.chat || (x.body.setting & wire::setting::stream) == 0)
    return false;
  message_facts facts;
  facts.chan_no = in.stored.row.chan_no;
  facts.client_msg_no = x.body.client_msg_no;
  return store_.history.has_streams(facts.chan_no, facts.client_msg_no)
         && is_shared_with_other(
           store_.history, facts, x.seq,
           [this](const auto& other) { return other.from_uid != uid_; },
           reads_);
}

/// Returns the last message from before the store recorded senders, or 0.
/// Positions increase with sequence numbers, so a binary search works.
message_seq user_scan::last_unnoted(const user_channel& in) {
  const message_seq removed = in.stored.row.removed_to;
  auto low = removed;
  auto high = unnoted_to_ == 0 ? low : in.last_seq;
  while (low < high) {
    // Most channels have no such message, which their first one shows.
    const auto middle = low == removed ? low + 1 : high - ((high - low) / 2);
    if (position_of(in, middle) <= unnoted_to_)
      low = middle;
    else
      high = middle - 1;
  }
  return low == removed ? 0 : low;
}

void user_scan::load_block(const user_channel& in, message_seq seq) {
  const auto no = in.stored.row.chan_no;
  const auto first = seq - ((seq - 1) % position_block::capacity);
  if (block_.chan_no == no && block_.first == first)
    return;
  block_ = {no, first};
  reads_ += 2;
  if (first <= in.stored.head.last_seq)
    block_.positions = store_.history.block_of(in.stored, first).positions();
  block_.revised = or_absent(
    rows().revisions({.chan_no = no,
                      .first = first,
                      .last = first + position_block::capacity - 1}));
}

position user_scan::position_of(const user_channel& in, message_seq seq) {
  load_block(in, seq);
  if (seq <= in.stored.head.last_seq)
    return block_.positions[seq - block_.first];
  const std::pair wanted{in.stored.row.chan_no, seq};
  const auto i = std::ranges::lower_bound(journal_, wanted, {}, journal_order);
  return i != journal_.end() && journal_order(*i) == wanted ? i->pos : 0;
}

std::optional<stored_message> user_scan::message(user_channel& in,
                                                 message_seq seq) {
  const auto pos = position_of(in, seq);
  const auto revised
    = std::ranges::binary_search(block_.revised, seq, {}, &revision_key::seq);
  // A message that was never changed is treated as its own first revision.
  revision_row row;
  row.seq = seq;
  if (revised)
    row
      = or_absent(rows().find<revision_row>(block_.chan_no, seq)).value_or(row);
  else if (pos != 0)
    row.record = or_absent(store_.tables.record_at(pos));
  reads_ += 1 + (row.record.size() / scanned_bytes_per_read);
  const auto body = command::decode_append(row.record);
  if (!body || (!in.chat && !in.addressed && body->from_uid != uid_))
    return std::nullopt;
  if (!revised && store_.history.has_expired(in.stored, seq))
    return std::nullopt;
  return message_of(std::move(row));
}

} // namespace jindou::storage
