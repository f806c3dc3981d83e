#pragma once

#include "storage/backup/log/log_format.hpp"
#include "storage/backup/restore/recent_digests.hpp"
#include "storage/backup/restore/replay.hpp"
#include "storage/log/log_store.hpp"
#include "storage/state/state_connection.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace jindou::storage::backup_log {

/// Appends committed entries to the copy of a base, and applies them. No
/// service runs. It works in slices and writes state checkpoints and journal
/// compactions as a node does. A replica's duplicate window grows with the log,
/// up to 8 MiB by default. So only one replica at a time is in memory.
/// Errors: `fault::corrupt` if the entries do not fit the base, `newer_schema`,
/// and those of the disk. The copy is then useless.
class replayed_store {
public:
  /// Opens `store.db` in `dir`. `window` is for logs that do not set their own.
  static result<std::unique_ptr<replayed_store>> open(const std::string& dir,
                                                      duplicate_window window);

  replayed_store(const replayed_store&) = delete;
  replayed_store& operator=(const replayed_store&) = delete;

  /// The Raft groups are numbered from 0 to this - 1.
  std::size_t groups() const {
    return found_.replicas.size();
  }

  /// Call it before `begin_group`, if the log has a segment.
  result<void> continue_with(const segment_header& first);

  /// Loads a replica for `add` and `expect`.
  /// Shape: the previous group has ended.
  result<void> begin_group(group_id group);

  /// Shape: the records follow each other, as `advance` checks.
  result<void> add(byte_span rec);

  /// Compares a digest, unless its entry was not added or is too old.
  result<void> expect(const state_digest& x);

  /// The base can end with entries that the log has not shown to be committed.
  /// They stay only with `keeps_tail`.
  result<void> end_group(bool keeps_tail);

  /// Closes the store.
  result<replay_counts> finish();

private:
  struct replica {
    std::unique_ptr<replica_store> state;
    recent_digests digests;
    /// The entries of the base that are not known to be committed.
    std::deque<tail_entry> tail;
    /// The committed entries that are not applied yet. Those of `job` are last.
    std::vector<tail_entry> ready = {};
    log_job job = {};
    raft::term_t stored_term = 0;
    /// The last committed entry.
    raft::log_index last = 0;
    raft::term_t last_term = 0;
    raft::log_index proved = 0;
    std::size_t unsaved_entries = 0;
    std::size_t unsaved_bytes = 0;

    void accept(tail_entry x);
    void accept_from_tail();
    void drop_tail();
  };

  replayed_store(log_store log, std::unique_ptr<state_connection> db,
                 start_report found, duplicate_window window);

  result<void> add_to_slice(std::size_t bytes);
  result<void> end_slice();
  result<void> write_entries(replica& x);
  result<void> apply_ready(replica& x);
  result<void> compare_digests(replica& x);
  result<void> save_state(replica& x);
  result<void> compact(replica_store& state);
  result<void> write(const write_batch& x);

  log_store log_;
  std::unique_ptr<state_connection> db_;
  clean_channels clean_;
  row_cache rows_;
  start_report found_;
  duplicate_window window_;
  /// The log has the entries after these. Empty without a log.
  group_indexes log_after_;
  std::unique_ptr<replica> current_;
  std::vector<state_digest> expected_;
  std::size_t slice_bytes_ = 0;
  replay_counts counts_;
};

} // namespace jindou::storage::backup_log
