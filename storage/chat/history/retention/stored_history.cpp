#include "storage/chat/history/retention/stored_history.hpp"

#include "messages/raft/feature_level.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "storage/chat/streams/stream_origins.hpp"
#include "storage/log/log_scan.hpp"
#include "storage/schema/columns.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/first_lifetime.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace jindou::storage {

namespace {

/// The cache of rebuilt blocks takes less than 2 MiB.
constexpr std::size_t rebuilt_log_blocks_max = 4'096;

/// Keeps each read transaction of a search short, so that it does not block WAL
/// checkpoints.
constexpr std::size_t searched_rows_per_read = 256;

/// Looks up the row id of the message or log entry number `n` in an index
/// block. Returns 0 if the block does not have it. `n` starts at 1.
position nth_position(const position_block& in, std::uint64_t n) {
  auto i = static_cast<unsigned>((n - 1) % position_block::capacity);
  return i < in.size() ? in.at(i) : 0;
}

} // namespace

stored_history::stored_history(connection db)
    : db_(std::move(db)),
      tables_(db_),
      checkpoint_of_(db_,
                     "SELECT " + schema::column_names(table::cut)
                       + " FROM cut WHERE rep = (SELECT rep FROM replica WHERE "
                         "grp = ? AND state = 1)"),
      policies_(db_, "SELECT 1 FROM control WHERE rep = ?1 AND name > ?2 AND "
                     "name < ?2 || '~' AND length(value) > 0 LIMIT 1"),
      positions_(db_, "SELECT CAST(value AS TEXT) FROM control WHERE rep = ? "
                      "AND name > 'webhook ' AND name < 'webhook!'"),
      hidden_(db_, "SELECT k FROM channel WHERE k BETWEEN ? AND ? AND "
                   "hidden_to > removed_to ORDER BY k LIMIT 1"),
      any_stream_(db_, "SELECT 1 FROM msg_event WHERE k = ?1 UNION ALL "
                       "SELECT 1 FROM control WHERE rep = ?2 AND name > ?3 AND "
                       "name < ?3 || x'ff' LIMIT 1") {
  // nop
}

template <class T>
T stored_history::or_absent(result<T> x) {
  if (!x && outcome_ && !is_damage(x.error()))
    outcome_ = x.error();
  return x ? *std::move(x) : T{};
}

std::int64_t stored_history::number_from(statement& query) {
  auto res = or_absent(query.step()) ? query.integer(0) : 0;
  query.reset();
  return res;
}

bool stored_history::open(group_id group) {
  outcome_ = {};
  reported_.reset();
  if (!or_absent(checkpoint_of_.bind(group).step()))
    return false;
  auto wrong = read_row(checkpoint_of_, checkpoint_);
  checkpoint_of_.reset();
  return wrong.number.empty() && !wrong.blob;
}

bool stored_history::has_policies() {
  return number_from(policies_.bind(checkpoint_.rep, policy_prefix)) != 0;
}

std::string stored_history::policy_of(const channel_key& key) {
  auto own = or_absent(control_value(rows_, policy_name(key)));
  if (!own || own->empty())
    own = or_absent(control_value(rows_, policy_name({key.type, {}})));
  return own.value_or("");
}

const reported_position& stored_history::reported() {
  if (reported_)
    return *reported_;
  auto& res = reported_.emplace(reported_position{index_max});
  const auto done = positions_.bind(checkpoint_.rep).each([&] {
    const auto one = reported_position::decode(positions_.text(0), index_max);
    if (one.passed != 0)
      res.restrict_to(one);
  });
  if (outcome_)
    outcome_ = done;
  return res;
}

raft::log_index stored_history::index_named(std::string_view name) {
  auto text = or_absent(control_value(rows_, name));
  return leading_number<raft::log_index>(text.value_or("")).value_or(0);
}

raft::log_index stored_history::deletion_mark() {
  return index_named(deletion_mark_name);
}

raft::log_index stored_history::first_lifetime() {
  return index_named(first_lifetime_name);
}

std::optional<channel> stored_history::channel_at(chan_t chan_no) {
  auto row = or_absent(tables_.channel(checkpoint_.rep, chan_no));
  if (!row)
    return std::nullopt;
  return channel{
    *std::move(row),
    or_absent(tables_.head(checkpoint_.rep, chan_no)).value_or(channel_head{})};
}

chan_t stored_history::first_with_hidden(chan_t first, chan_t last) {
  hidden_.bind(chan_key(checkpoint_.rep, first),
               chan_key(checkpoint_.rep, last));
  return static_cast<chan_t>(number_from(hidden_) & chan_max);
}

bool stored_history::has_expired(channel& in, message_seq seq) {
  return or_absent(expired_seqs{rows_, in.row}.contains(seq));
}

bool stored_history::may_have_streams(chan_t chan_no) {
  any_stream_.bind(chan_key(checkpoint_.rep, chan_no), checkpoint_.rep,
                   stream_origin_prefix);
  return number_from(any_stream_) != 0;
}

bool stored_history::has_streams(chan_t chan_no,
                                 const std::string& client_msg_no) {
  return or_absent(rows_.has<stream_row>(chan_no, client_msg_no));
}

bool stored_history::is_stream_holder(chan_t chan_no, message_seq seq) {
  return or_absent(holds_streams(rows_, chan_no, seq));
}

position_block stored_history::log_block(std::uint64_t no) {
  return or_absent(tables_.log_block(checkpoint_, no));
}

position_block stored_history::rebuilt_log_block(std::uint64_t no) {
  if (no >= checkpoint_.applied / position_block::capacity)
    return {};
  if (auto i = rebuilt_.find({checkpoint_.rep, no}); i != rebuilt_.end())
    return i->second;
  auto before = rebuilt_.find({checkpoint_.rep, no - 1});
  auto res
    = search_log_block(no, before != rebuilt_.end()
                             ? before->second.last()
                             : entry_position(no * position_block::capacity));
  if (rebuilt_.size() == rebuilt_log_blocks_max)
    rebuilt_.clear();
  if (outcome_)
    rebuilt_.emplace(std::pair{checkpoint_.rep, no}, res);
  return res;
}

position_block stored_history::search_log_block(std::uint64_t no,
                                                position after) {
  position_block res;
  auto first = (no * position_block::capacity) + 1;
  std::size_t rows = 0;
  auto add = [&](raft::log_index index, position pos, byte_span rec) {
    // The rows of earlier entries are erased or corrupt.
    while (!res.full() && first + res.size() < index)
      res.push(std::max(res.last(), after), 0);
    if (!res.full() && first + res.size() == index)
      res.push(pos, command::decode_append(rec) ? 1 : 0);
  };
  auto visit = [&](position pos, byte_span rec) {
    if (auto head = record::read(rec); head && head->rep == checkpoint_.rep)
      add(head->index, pos, rec);
    return !res.full() && ++rows % searched_rows_per_read != 0;
  };
  auto last = or_absent(last_log_position(db_));
  for (auto next = after + 1; outcome_ && next <= last && !res.full();)
    next = or_absent(scan_log_rows(db_, next, last, visit));
  return res;
}

position stored_history::entry_position(raft::log_index index) {
  if (index == 0)
    return 0;
  return nth_position(log_block((index - 1) / position_block::capacity), index);
}

position stored_history::position_of(const channel& in, message_seq seq) {
  return nth_position(block_of(in, seq), seq);
}

message_seq stored_history::seq_of(const channel& in, logged_row row) {
  return or_absent(seq_at(tables_, checkpoint_.rep, in, row)).value_or(0);
}

position_block stored_history::block_of(const channel& in, message_seq seq) {
  auto no = static_cast<std::uint32_t>((seq - 1) / position_block::capacity);
  if (no == in.head.last_seq / position_block::capacity)
    return in.head.open;
  return or_absent(tables_.block(ix_key(checkpoint_.rep, in.row.chan_no, no)))
    .value_or(position_block{});
}

std::vector<journal_entry> stored_history::uncompacted() {
  std::vector<journal_entry> res;
  auto add = [&res](const journal& x) {
    res.insert(res.end(), x.entries.begin(), x.entries.end());
    return result<void>{};
  };
  auto done = tables_.each_journal(checkpoint_.rep,
                                   state_tables::if_corrupt::skip, add);
  if (outcome_)
    outcome_ = done;
  return res;
}

message_facts stored_history::message_at(position pos) {
  return facts_in(or_absent(tables_.record_at(pos)));
}

/// The row is read first, because it is erased only after the revision is
/// durable.
message_facts stored_history::message_in(const channel& in, message_seq seq) {
  auto res = message_at(position_of(in, seq));
  return res.readable ? res : revised_message(in.row.chan_no, seq);
}

std::vector<revision_key> stored_history::revisions(const revision_range& x) {
  return or_absent(rows_.revisions(x));
}

message_facts stored_history::revised_message(chan_t chan_no, message_seq seq) {
  if (checkpoint_.feature_level <= first_feature_level)
    return {};
  auto row = or_absent(rows_.find<revision_row>(chan_no, seq));
  auto res = row ? facts_in(row->record) : message_facts{};
  res.chan_no = chan_no;
  res.seq = seq;
  return res;
}

message_facts stored_history::facts_in(byte_span rec) {
  auto head = record::read(rec);
  auto x = command::decode_append(rec);
  message_facts res;
  if (!head || !x)
    return res;
  res.readable = true;
  res.streamed = (x->setting & wire::setting::stream) != 0;
  res.time = head->time;
  res.expires = x->end_of_life(res.time, all_expire_);
  res.id = x->message_id;
  res.client_msg_no = x->client_msg_no;
  res.from_uid = x->from_uid;
  res.chan_no = x->chan_no;
  if (res.chan_no == 0)
    res.chan_no = or_absent(tables_.channel(checkpoint_.rep, x->channel_type,
                                            x->channel_id))
                    .value_or(channel_row{})
                    .chan_no;
  return res;
}

} // namespace jindou::storage
