#include "storage/log/log_store.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/limits.hpp"
#include "storage/chat/history/retention/orphan_scan.hpp"
#include "storage/log.hpp"
#include "storage/log/log_store_inner.hpp"
#include "storage/schema/columns.hpp"
#include "storage/start/first_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

using clock = std::chrono::steady_clock;

/// Notes how long each step of a start takes.
class stopwatch {
public:
  explicit stopwatch(start_report& report) : report_(report) {
    // nop
  }

  void lap(const char* step) {
    auto now = clock::now();
    report_.steps.emplace_back(
      step, std::chrono::duration_cast<std::chrono::microseconds>(now - last_));
    last_ = now;
  }

private:
  start_report& report_;
  clock::time_point last_ = clock::now();
};

/// How long a flush waits for another program that writes the store. Whoever
/// sends meanwhile waits for two of them at most.
constexpr std::chrono::milliseconds flush_patience{40};

/// True if `x` is a repair of a log row that is released for erasure. The
/// eraser may have passed that row, so nothing would erase it again. The check
/// must be in the transaction of the repair, because an edit can race with it.
result<bool> repairs_released_row(connection& db, const state_change& x) {
  if (x.what != state_change::kind::note || x.puts.empty()
      || x.puts[0].into != table::log)
    return false;
  const auto& columns = x.puts[0].columns;
  const auto& rec = std::get<byte_vector>(columns[1]);
  return orphan_scan{db, record::peek(rec).rep}.is_released(
    static_cast<position>(std::get<std::int64_t>(columns[0])), rec);
}

} // namespace

// -- life ---------------------------------------------------------------------

log_store::log_store(std::unique_ptr<inner> x) : inner_(std::move(x)) {
  // nop
}

log_store::log_store(log_store&&) noexcept = default;
log_store& log_store::operator=(log_store&&) noexcept = default;
log_store::~log_store() = default;

result<log_store> log_store::open(const store_options& options,
                                  start_report& report) {
  report = {};
  stopwatch watch{report};
  if (auto wrong = validate(options); !wrong.empty())
    return error{fault::not_found, 0, 0, wrong};
  auto folder = data_folder::open(options.dir);
  if (!folder)
    return folder.error();
  watch.lap("lock");
  auto db = start_store(*folder, options, report);
  if (!db)
    return db.error();
  watch.lap("read");
  report.reserved = make_reserve(*folder, options);
  watch.lap("reserve");
  db->wait_for_lock(flush_patience);
  auto res
    = std::make_unique<inner>(std::move(*folder), std::move(*db), options);
  if (options.vfs.empty()) // another one may keep them elsewhere
    if (auto done = res->files.add(res->folder.store_path()); !done)
      return done.error();
  if (auto done = res->read_quarantine(); !done)
    return done.error();
  res->take_over(report);
  return log_store{std::move(res)};
}

void log_store::inner::take_over(const start_report& report) {
  next = report.next_position;
  format = report.format;
  created = report.created;
  erased_in_wal = !report.wal_emptied;
  for (auto& x : report.replicas) {
    if (!x.healthy())
      continue;
    writable_replica to{x.row.rep, tail_runs{x.cut.applied}};
    for (auto& t : x.tail)
      to.runs.append(t.pos);
    to.runs.commit();
    replicas.emplace(x.row.group, std::move(to));
  }
}

result<void> log_store::inner::read_quarantine() {
  auto last = db.number("SELECT coalesce(max(no), 0) FROM quarantine");
  if (!last)
    return last.error();
  next_event = *last + 1;
  return {};
}

result<void> log_store::close() {
  auto emptied = inner_->db.checkpoint(checkpoint_mode::truncate);
  inner_.reset();
  if (!emptied)
    return emptied.error();
  return {};
}

// -- a flush ------------------------------------------------------------------

result<flush_report> log_store::flush(const write_batch& batch) {
  auto res = inner_->flush(batch);
  if (res || !is_malformed_page(res.error()) || batch.fold == nullptr
      || batch.fold->packed.empty())
    return res;
  // Packing only saves space, and it touches more pages than the erasure does.
  // A corrupt one among them must not keep removed messages on the disk.
  auto unpacked = *batch.fold;
  unpacked.packed.clear();
  auto again = batch;
  again.fold = &unpacked;
  return inner_->flush(again);
}

result<flush_report> log_store::inner::flush(const write_batch& batch) {
  flush_report res;
  auto tx = transaction::begin(db, transaction::kind::flush);
  if (!tx)
    return tx.error();
  next_before = next;
  auto done = write(batch, res);
  JINDOU_MUTANT_POINT("ack-before-commit",
                      kept<transaction>().emplace(std::move(*tx));
                      committed(batch); return res);
  if (done)
    done = tx->commit();
  if (!done) {
    rolled_back();
    JINDOU_MUTANT_POINT("fsync-retried", return error{fault::full, 0, 0, ""});
    return done.error();
  }
  committed(batch);
  if (auto there = files.look(); !there)
    return there.error();
  return res;
}

result<void> log_store::inner::write(const write_batch& batch,
                                     flush_report& out) {
  if (batch.cut != nullptr && !is_stale(*batch.cut))
    if (auto done = write_cut(*batch.cut); !done)
      return done;
  if (batch.fold != nullptr && !is_stale(*batch.fold)) {
    auto released = repairs_released_row(db, *batch.fold);
    if (!released)
      return released.error();
    if (auto done = *released ? result<void>{} : rows.write(*batch.fold); !done)
      return done;
  }
  for (auto x : batch.batches)
    if (auto done = write_batch_of(*x, out); !done)
      return done;
  for (auto& x : batch.quarantined)
    if (auto done = write_event(x); !done)
      return done;
  return inserter.finish();
}

result<void> log_store::inner::write_cut(const state_change& cut) {
  JINDOU_MUTANT_POINT("split-cut", auto half = cut; half.puts.pop_back();
                      static_cast<void>(rows.write(half));
                      static_cast<void>(db.run("COMMIT;BEGIN IMMEDIATE")));
  if (auto done = rows.write(cut); !done)
    return done;
  return clean.bind(clean_pos_with(cut)).run();
}

result<void> log_store::inner::write_batch_of(const log_batch& batch,
                                              flush_report& out) {
  auto& res = out.results.emplace_back();
  for (auto& job : batch.jobs) {
    if (auto done = write_job(job, res); !done)
      return done;
    out.entries += job.append.size();
    for (auto& x : job.append)
      out.bytes += x.bytes.size();
  }
  return {};
}

result<void> log_store::inner::write_job(const log_job& job,
                                         flush_result& out) {
  auto& to = replica_of(job.group);
  if (job.vote)
    if (auto done = vote.bind(job.vote->term, job.vote->vote, to.rep).run();
        !done)
      return done;
  if (job.member_list.size() != 0)
    if (auto done = keep_member_list(job.member_list.span()); !done)
      return done;
  if (job.cut_from)
    if (auto done = drop_suffix(to, *job.cut_from); !done)
      return done;
  if (!job.append.empty())
    out.placed.push_back({job.group, job.append.front().index, next,
                          static_cast<std::uint32_t>(job.append.size())});
  for (auto& x : job.append)
    if (auto done = append(to, x); !done)
      return done;
  out.finished.push_back({job.group, job.job});
  return {};
}

result<void> log_store::inner::drop_suffix(writable_replica& to,
                                           raft::log_index from) {
  // The suffix can have rows of this flush.
  if (auto done = inserter.finish(); !done)
    return done;
  for (auto& x : to.runs.cut_from(from)) {
    row_drop_range gone{table::log, static_cast<std::int64_t>(x.first),
                        static_cast<std::int64_t>(x.last)};
    if (auto done = db.overwriting([&] { return rows.drop(gone); }); !done)
      return done;
  }
  return {};
}

result<void> log_store::inner::append(writable_replica& to,
                                      const raft::entry& x) {
  auto record = x.bytes.span();
  JINDOU_ASSERT(record::has_head(record));
  JINDOU_ASSERT(x.index == to.runs.last() + 1);
  JINDOU_ASSERT(record::peek(record).index == x.index);
  if (x.kind == record::kind::feature_level)
    if (auto done = upgrade(level_in(record).value_or(0)); !done)
      return done;
  JINDOU_MUTANT_POINT(
    "drop-row", if (one_of(200, [] {})) {
      to.runs.append(next++);
      return {};
    });
  if (auto done = inserter.add(next, record, to.rep); !done)
    return done;
  to.runs.append(next++);
  return {};
}

result<void> log_store::inner::write_event(const event_to_keep& x) {
  if (auto done = rows.put(put_of(x, next_event)); !done)
    return done;
  auto oldest = next_event - std::int64_t{limits::quarantine_rows_max};
  ++next_event;
  return db.overwriting([&] { return forget.bind(oldest).run(); });
}

result<void> log_store::inner::upgrade(feature_level level) {
  if (level <= schema::level_of_format(format))
    return {};
  upgrading_to = std::max(upgrading_to, level);
  db.release_read_lock();
  return schema::migrate_online(db, level);
}

void log_store::inner::upgraded(feature_level level) {
  if (level <= schema::level_of_format(format))
    return;
  auto before = std::exchange(format, schema::format_of_level(level));
  // Their statements name the tables of the earlier format.
  rows = row_writer{db};
  inserter = log_inserter{db};
  // No earlier version has used a new store, so there is nothing to go back to.
  if (!created)
    log().warn("[store-upgraded] upgraded the store to format {} from format "
               "{}. Earlier versions cannot read the new format, so a "
               "downgrade needs a backup from before the upgrade.",
               format, before);
}

result<void> log_store::inner::keep_member_list(byte_span list) {
  auto done = upgrade(second_feature_level);
  return done ? rows.put(member_list_row(list)) : done;
}

// -- bookkeeping --------------------------------------------------------------

writable_replica& log_store::inner::replica_of(group_id group) {
  auto i = replicas.find(group);
  JINDOU_ASSERT(i != replicas.end());
  return i->second;
}

/// Every row at or below it will be covered by the cut of its replica.
position log_store::inner::clean_pos_with(const state_change& cut) const {
  auto first = next;
  JINDOU_MUTANT_POINT("clean-pos-too-high", return next - 1);
  for (auto& [group, x] : replicas) {
    if (x.aside)
      continue;
    auto covered = group == cut.group ? cut.applied : x.runs.covered();
    if (auto pos = x.runs.first_above(covered))
      first = std::min(first, *pos);
  }
  return first - 1;
}

void log_store::inner::committed(const write_batch& batch) {
  for (auto& [group, x] : replicas)
    x.runs.commit();
  if (batch.cut != nullptr && !is_stale(*batch.cut))
    replica_of(batch.cut->group).runs.forget_to(batch.cut->applied);
  for (const auto* x : {batch.cut, batch.fold})
    erased_in_wal = erased_in_wal || (x != nullptr && x->erases);
  upgraded(upgrading_to);
}

void log_store::inner::rolled_back() {
  for (auto& [group, x] : replicas)
    x.runs.rollback();
  inserter.clear();
  if (upgrading_to > schema::level_of_format(format))
    rows = row_writer{db}; // It may use a table that no longer exists.
  next = next_before;
  upgrading_to = first_feature_level;
}

// -- faults -------------------------------------------------------------------

result<void> log_store::look_at_files() const {
  inner_->db.release_read_lock();
  return inner_->files.look();
}

result<void> log_store::set_aside(group_id group) {
  auto& x = inner_->replica_of(group);
  inner_->db.release_read_lock();
  auto done = inner_->rows.set_aside(x.rep, "found damaged while it was used");
  if (done) // or a start that knows nothing of it would miss covered rows
    x.aside = true;
  return done;
}

quarantine_table log_store::quarantine() {
  return quarantine_table{inner_->db};
}

result<page_copy> log_store::copy_to(const std::string& path) {
  return page_copy::begin(inner_->db, path);
}

result<std::uint64_t> log_store::free_bytes() const {
  return inner_->folder.free_bytes();
}

bool log_store::reserve(std::uint64_t bytes) {
  return inner_->folder.reserve(bytes);
}

std::uint64_t log_store::reserved() const {
  return inner_->folder.reserved();
}

std::uint64_t log_store::use_reserve() {
  return inner_->folder.use_reserve();
}

} // namespace jindou::storage
