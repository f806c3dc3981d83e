#pragma once

#include "storage/log/file_watch.hpp"
#include "storage/log/log_inserter.hpp"
#include "storage/log/log_store.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/log/tail_runs.hpp"
#include "storage/log/wal_checkpoint_plan.hpp"
#include "storage/snapshots/snapshot_receiver.hpp"
#include "storage/start/data_folder.hpp"

#include <map>
#include <utility>

/// The private state of `log_store`. Only its source files include this.
namespace jindou::storage {

/// A replica that takes entries.
struct writable_replica {
  rep_t rep = 0;
  tail_runs runs;
  /// Damaged: no cut will ever cover its rows.
  bool aside = false;
};

struct log_store::inner {
  inner(data_folder where, connection writer, const store_options& x)
      : folder(std::move(where)),
        db(std::move(writer)),
        rows(db),
        inserter(db),
        vote(db, "UPDATE replica SET term = ?, vote = ? WHERE rep = ?"),
        clean(db, "UPDATE store_meta SET value = ? WHERE name = 'clean_pos'"),
        forget(db, "DELETE FROM quarantine WHERE no <= ?"),
        snapshots(db),
        plan(static_cast<std::uint32_t>(x.config->storage.checkpoint_bytes
                                        / db.page_bytes()),
             x.long_log_bytes / db.page_bytes()) {
    // nop
  }

  void take_over(const start_report& report);
  result<void> read_quarantine();

  /// Writes a batch in one transaction.
  result<flush_report> flush(const write_batch& batch);
  result<void> write(const write_batch& batch, flush_report& out);
  result<void> write_cut(const state_change& cut);
  result<void> write_batch_of(const log_batch& batch, flush_report& out);
  result<void> write_job(const log_job& job, flush_result& out);
  result<void> drop_suffix(writable_replica& to, raft::log_index from);
  result<void> append(writable_replica& to, const raft::entry& x);
  result<void> write_event(const event_to_keep& x);
  /// Migrates the store to the format of `level` in the open transaction.
  result<void> upgrade(feature_level level);
  /// Notes that a committed transaction has migrated the store for `level`.
  void upgraded(feature_level level);
  result<void> keep_member_list(byte_span list);

  /// True if `x` is work for a replica that a snapshot has replaced.
  bool is_stale(const state_change& x) const;
  position clean_pos_with(const state_change& cut) const;
  writable_replica& replica_of(group_id group);
  void committed(const write_batch& batch);
  void rolled_back();

  data_folder folder;
  connection db;
  row_writer rows;
  log_inserter inserter;
  statement vote;
  statement clean;
  statement forget;
  snapshot_receiver snapshots;
  file_watch files;
  wal_checkpoint_plan plan;
  std::map<group_id, writable_replica> replicas;
  position next = 1;
  position next_before = 1;
  std::int64_t next_event = 1;
  /// The committed store format.
  std::int64_t format = schema::version;
  /// The highest level for which the open transaction has migrated the store.
  feature_level upgrading_to = first_feature_level;
  /// True if this start has created the store.
  bool created = false;
  /// True if rows were erased since the write-ahead log was last emptied.
  bool erased_in_wal = false;
};

} // namespace jindou::storage
