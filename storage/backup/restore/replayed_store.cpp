#include "storage/backup/restore/replayed_store.hpp"

#include "messages/raft/feature_level.hpp"
#include "storage/state/rules/apply.hpp"

#include <algorithm>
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
                               std::unique_ptr<state_connection> db)
    : log_(std::move(log)),
      db_(std::move(db)),
      clean_(replay_cache_bytes),
      rows_(replay_cache_bytes) {
  // nop
}

result<std::unique_ptr<replayed_store>>
replayed_store::open(const std::string& dir, duplicate_window window) {
  start_report found;
  auto log = log_store::open(options_for_replay(dir), found);
  if (!log)
    return log.error();
  state_options reading;
  reading.path = dir + "/store.db";
  reading.cache_kib = replay_cache_kib;
  auto db = state_connection::open(reading);
  if (!db)
    return db.error();
  std::unique_ptr<replayed_store> res{
    new replayed_store{*std::move(log), *std::move(db)}};
  res->data_uuid_ = found.data_uuid;
  for (auto& x : found.replicas)
    if (auto done = res->load(x, window); !done)
      return done.error();
  return res;
}

result<void> replayed_store::load(replica_start& x, duplicate_window window) {
  if (!x.healthy() || x.row.group != replicas_.size())
    return replay_misfit(x.row.group, "it is corrupt in the backup");
  const replica_context shared{&db_->tables, clean_, nullptr, rows_};
  replicas_.push_back(
    {.state = std::make_unique<replica_store>(shared, x, window, 0U),
     .digests = {x.cut.applied, x.cut.digest},
     .tail = {x.tail.begin(), x.tail.end()},
     .stored_term = x.row.hard_state.term,
     .last = x.cut.applied,
     .last_term = x.cut.applied_term,
     .proved = x.cut.applied});
  x.tail = {};
  return replicas_.back().state->load();
}

result<void> replayed_store::begin(const segment_header& first) {
  if (first.data_uuid != data_uuid_ || first.after.size() != replicas_.size())
    return error{fault::corrupt, 0, 0, "the log belongs to another store"};
  for (auto& x : replicas_) {
    const auto group = x.state->group();
    while (x.last < first.after[group] && !x.tail.empty())
      x.accept_from_tail();
    if (x.last < first.after[group])
      return replay_misfit(group, "the log begins after the end of the backup");
  }
  return {};
}

// -- slices -------------------------------------------------------------------

result<void> replayed_store::add(const entry_run& run) {
  for (const auto& bytes : run.records) {
    auto done = add_entry(replicas_[run.group], bytes);
    if (done && slice_bytes_ >= replay_slice_bytes)
      done = end_slice();
    if (!done)
      return done;
  }
  return {};
}

result<void> replayed_store::add_entry(replica& to, const shared_bytes& bytes) {
  const auto head = record::peek(bytes.span());
  if (head.index <= to.last)
    return {};
  if (head.index != to.last + 1 || head.term < to.last_term
      || head.term > term_max)
    return replay_misfit(head.group, "entry " + std::to_string(head.index)
                                       + " does not follow the one before");
  if (const auto level = level_in(bytes.span()); level > newest_feature_level)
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
  // The copy frees the batch, of which this entry can be a small part.
  const auto own = bytes.span();
  to.job.append.push_back({head.index, head.term, head.kind,
                           shared_bytes{byte_vector{own.begin(), own.end()}}});
  to.accept({.entry = to.job.append.back()});
  slice_bytes_ += bytes.size();
  return {};
}

result<void> replayed_store::expect(const state_digest& x) {
  if (x.group >= replicas_.size() || x.index > replicas_[x.group].last)
    return {};
  expected_.push_back(x);
  slice_bytes_ += sizeof x;
  return slice_bytes_ >= replay_slice_bytes ? end_slice() : result<void>{};
}

result<void> replayed_store::end_slice() {
  slice_bytes_ = 0;
  if (auto done = write_entries(); !done)
    return done;
  for (auto& x : replicas_) {
    auto done = apply_ready(x);
    if (done
        && (x.unsaved_entries >= replay_unsaved_entries_max
            || x.unsaved_bytes >= replay_unsaved_bytes_max
            || x.state->open_rows() >= replay_unsaved_rows_max))
      done = save_state(x);
    if (!done)
      return done;
  }
  return compare_digests();
}

/// The log store migrates the store when it writes a level entry.
result<void> replayed_store::write_entries() {
  log_batch all;
  for (auto& x : replicas_) {
    x.job.group = x.state->group();
    if (x.job.cut_from || !x.job.append.empty())
      all.jobs.push_back(std::exchange(x.job, {}));
  }
  const auto* const one = &all;
  const auto written = log_.flush({.batches = {&one, 1}, .quarantined = {}});
  if (!written)
    return written.error();
  for (const auto& run : written->results.front().placed) {
    auto pos = run.first;
    for (auto& x : std::span{replicas_[run.group].ready}.last(run.count))
      x.pos = pos++;
  }
  const auto moved = log_.checkpoint_if_due();
  return moved ? result<void>{} : moved.error();
}

result<void> replayed_store::apply_ready(replica& x) {
  if (x.ready.empty())
    return {};
  auto held = db_->tables.hold();
  if (!held)
    return held.error();
  std::vector<slot_id> changed;
  for (const auto& one : std::exchange(x.ready, {})) {
    const auto bytes = one.entry.bytes.span();
    if (const auto done = apply(*x.state, bytes, one.pos, changed); !done)
      return done.error();
    changed.clear();
    x.digests.add(x.state->mark().digest);
    ++counts_.entries;
    ++x.unsaved_entries;
    x.unsaved_bytes += bytes.size();
  }
  return held->commit();
}

result<void> replayed_store::compare_digests() {
  for (const auto& wanted : std::exchange(expected_, {})) {
    auto& x = replicas_[wanted.group];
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
  if (auto done = write({.cut = &checkpoint, .batches = {}, .quarantined = {}});
      !done)
    return done;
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
    if (auto done = write({.fold = &step, .batches = {}, .quarantined = {}});
        !done)
      return done;
    state.done(step.what);
  }
  return {};
}

result<void> replayed_store::write(const write_batch& x) {
  const auto done = log_.flush(x);
  return done ? result<void>{} : done.error();
}

result<replay_counts> replayed_store::finish(bool keeps_tail) {
  if (!keeps_tail)
    std::ranges::for_each(replicas_, &replica::drop_tail);
  if (auto done = end_slice(); !done)
    return done.error();
  for (auto& x : replicas_) {
    counts_.unproved += x.last - x.proved;
    // The row journal can name a user whose erasure has ended in the log.
    x.state->row_journal().request_compaction();
    auto done = x.state->changed() ? save_state(x) : result<void>{};
    if (done && x.state->row_journal().is_awaited())
      done = compact(*x.state);
    if (!done)
      return done.error();
  }
  replicas_.clear();
  db_.reset();
  if (auto done = log_.close(); !done)
    return done.error();
  return counts_;
}

} // namespace jindou::storage::backup_log
