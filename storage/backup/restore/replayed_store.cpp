#include "storage/backup/restore/replayed_store.hpp"

#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/state/rules/apply.hpp"

#include <span>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

/// A slice is one transaction. It must fit into SQLite's cache, or copies of
/// its rows could outlive their erasure.
constexpr std::size_t replay_slice_bytes = 512 << 10;

constexpr std::size_t replay_cache_bytes = 8 << 20;
constexpr std::uint32_t replay_cache_kib = 8'192;

/// A replica gets a state checkpoint at each of these limits.
constexpr std::size_t replay_unsaved_entries_max = 4'096;
constexpr std::size_t replay_unsaved_bytes_max = 1 << 20;
constexpr std::size_t replay_unsaved_rows_max = 1'024;

/// And its journal is compacted at each of these.
constexpr std::size_t replay_journal_bytes_max = 128 << 10;
constexpr std::size_t replay_waiting_channels_max = 1'024;

error replay_misfit(group_id group, const std::string& what) {
  return {fault::corrupt, 0, 0,
          "Raft group " + std::to_string(group) + ": " + what};
}

store_options options_for_replay(const std::string& dir) {
  option_values values;
  values.storage.reserve_bytes = 0;
  values.storage.cache_kib = replay_cache_kib;
  store_options res;
  res.config = shared_options{values};
  res.dir = dir;
  res.any_owner = true;
  return res;
}

} // namespace

void replayed_store::replica::accept(tail_entry x) {
  last = x.entry.index;
  last_term = x.entry.term;
  ready.push_back(std::move(x));
}

void replayed_store::replica::accept_from_tail() {
  accept(std::move(tail.front()));
  tail.pop_front();
}

void replayed_store::replica::drop_tail() {
  if (!tail.empty())
    job.cut_from = last + 1;
  tail.clear();
}

// -- the beginning ------------------------------------------------------------

replayed_store::replayed_store(log_store log,
                               std::unique_ptr<state_connection> db,
                               start_report found, duplicate_window window)
    : log_(std::move(log)),
      db_(std::move(db)),
      clean_(replay_cache_bytes),
      rows_(replay_cache_bytes),
      found_(std::move(found)),
      window_(window) {
  // nop
}

result<std::unique_ptr<replayed_store>>
replayed_store::open(const std::string& dir, duplicate_window window) {
  start_report found;
  TRY(log, log_store::open(options_for_replay(dir), found));
  state_options reading;
  reading.path = dir + "/store.db";
  reading.cache_kib = replay_cache_kib;
  TRY(db, state_connection::open(reading));
  for (std::size_t i = 0; i < found.replicas.size(); ++i)
    if (const auto& x = found.replicas[i]; !x.healthy() || x.row.group != i)
      return replay_misfit(x.row.group, "it is corrupt in the backup");
  return std::unique_ptr<replayed_store>{new replayed_store{
    std::move(log), std::move(db), std::move(found), window}};
}

result<void> replayed_store::continue_with(const segment_header& first) {
  if (first.data_uuid != found_.data_uuid || first.after.size() != groups())
    return error{fault::corrupt, 0, 0, "the log belongs to another store"};
  log_after_ = first.after;
  return {};
}

result<void> replayed_store::begin_group(group_id group) {
  auto& x = found_.replicas[group];
  const replica_context shared{&db_->tables, clean_, nullptr, rows_};
  current_ = std::make_unique<replica>(
    replica{.state = std::make_unique<replica_store>(shared, x, window_, 0U),
            .digests = {x.cut.applied, x.cut.digest},
            .tail = {x.tail.begin(), x.tail.end()},
            .stored_term = x.row.hard_state.term,
            .last = x.cut.applied,
            .last_term = x.cut.applied_term,
            .proved = x.cut.applied});
  x.tail = {};
  auto& to = *current_;
  const auto after = log_after_.empty() ? 0 : log_after_[group];
  while (to.last < after && !to.tail.empty())
    to.accept_from_tail();
  if (to.last < after)
    return replay_misfit(group, "the log begins after the end of the backup");
  return to.state->load();
}

// -- slices -------------------------------------------------------------------

result<void> replayed_store::add(byte_span rec) {
  auto& to = *current_;
  const auto head = record::peek(rec);
  if (head.index <= to.last)
    return {};
  if (head.index != to.last + 1 || head.term < to.last_term
      || head.term > term_max)
    return replay_misfit(head.group, "entry " + std::to_string(head.index)
                                       + " does not follow the one before");
  if (const auto level = level_in(rec); level > newest_feature_level)
    return error{fault::newer_schema, 0, 0, unknown_level_text(*level)};
  if (!to.tail.empty() && to.tail.front().entry.term == head.term
      && record::peek(to.tail.front().entry.bytes.span()).crc == head.crc) {
    to.accept_from_tail();
    return {};
  }
  to.drop_tail();
  // A start quarantines a replica that has an entry above its term.
  if (head.term > to.stored_term)
    to.job.vote = {.term = to.stored_term = head.term};
  to.job.append.push_back({head.index, head.term, head.kind,
                           shared_bytes{byte_vector{rec.begin(), rec.end()}}});
  to.accept({.entry = to.job.append.back()});
  return add_to_slice(rec.size());
}

result<void> replayed_store::expect(const state_digest& x) {
  if (x.index > current_->last)
    return {};
  expected_.push_back(x);
  return add_to_slice(sizeof x);
}

result<void> replayed_store::add_to_slice(std::size_t bytes) {
  slice_bytes_ += bytes;
  return slice_bytes_ >= replay_slice_bytes ? end_slice() : result<void>{};
}

result<void> replayed_store::end_slice() {
  slice_bytes_ = 0;
  auto& x = *current_;
  TRY(write_entries(x));
  TRY(apply_ready(x));
  if (x.unsaved_entries >= replay_unsaved_entries_max
      || x.unsaved_bytes >= replay_unsaved_bytes_max
      || x.state->open_rows() >= replay_unsaved_rows_max)
    TRY(save_state(x));
  return compare_digests(x);
}

/// The log store migrates the store when it writes a level entry.
result<void> replayed_store::write_entries(replica& x) {
  if (!x.job.cut_from && x.job.append.empty())
    return {};
  x.job.group = x.state->group();
  log_batch all;
  all.jobs.push_back(std::exchange(x.job, {}));
  const auto* const one = &all;
  TRY(written, log_.flush({.batches = {&one, 1}, .quarantined = {}}));
  for (const auto& run : written.results.front().placed) {
    auto pos = run.first;
    for (auto& entry : std::span{x.ready}.last(run.count))
      entry.pos = pos++;
  }
  TRY(log_.checkpoint_if_due());
  return {};
}

result<void> replayed_store::apply_ready(replica& x) {
  if (x.ready.empty())
    return {};
  TRY(held, db_->tables.hold());
  std::vector<slot_id> changed;
  for (const auto& one : std::exchange(x.ready, {})) {
    const auto bytes = one.entry.bytes.span();
    TRY(apply(*x.state, bytes, one.pos, changed));
    changed.clear();
    x.digests.add(x.state->mark().digest);
    ++counts_.entries;
    ++x.unsaved_entries;
    x.unsaved_bytes += bytes.size();
  }
  return held.commit();
}

result<void> replayed_store::compare_digests(replica& x) {
  for (const auto& wanted : std::exchange(expected_, {})) {
    const auto found = x.digests.take(wanted.index);
    if (!found)
      continue;
    if (*found != wanted.digest)
      return replay_misfit(
        wanted.group, "the state after entry " + std::to_string(wanted.index)
                        + " differs from the digest in the log");
    x.proved = wanted.index;
    ++counts_.digests;
  }
  return {};
}

// -- state checkpoints --------------------------------------------------------

result<void> replayed_store::save_state(replica& x) {
  x.unsaved_entries = 0;
  x.unsaved_bytes = 0;
  auto& state = *x.state;
  const auto checkpoint = state.seal();
  TRY(write({.cut = &checkpoint, .batches = {}, .quarantined = {}}));
  state.done(checkpoint.what);
  auto& journal = state.fold();
  if (journal.left().journal_bytes >= replay_journal_bytes_max
      || journal.waiting() >= replay_waiting_channels_max
      || journal.must_erase() || state.row_journal().is_overdue())
    return compact(state);
  return {};
}

result<void> replayed_store::compact(replica_store& state) {
  for (state.begin_fold(); state.is_folding();) {
    const auto step = state.next_fold_step();
    TRY(write({.fold = &step, .batches = {}, .quarantined = {}}));
    state.done(step.what);
  }
  return {};
}

result<void> replayed_store::write(const write_batch& x) {
  TRY(log_.flush(x));
  return {};
}

result<void> replayed_store::end_group(bool keeps_tail) {
  auto& x = *current_;
  if (!keeps_tail)
    x.drop_tail();
  auto done = end_slice();
  counts_.unproved += x.last - x.proved;
  // The row journal can name a user whose erasure has ended in the log.
  x.state->row_journal().request_compaction();
  if (done && x.state->changed())
    done = save_state(x);
  if (done && x.state->row_journal().is_awaited())
    done = compact(*x.state);
  current_.reset();
  return done;
}

result<replay_counts> replayed_store::finish() {
  db_.reset();
  TRY(log_.close());
  return counts_;
}

} // namespace jindou::storage::backup_log
