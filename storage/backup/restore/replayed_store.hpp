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
/// compactions as a node does, so its memory does not grow with the log.
/// Errors: `fault::corrupt` if the entries do not fit the base, `newer_schema`,
/// and those of the disk. The copy is then useless.
class replayed_store {
public:
  /// Opens `store.db` in `dir`. `window` is for logs that do not set their own.
  static result<std::unique_ptr<replayed_store>> open(const std::string& dir,
                                                      duplicate_window window);

  replayed_store(const replayed_store&) = delete;
  replayed_store& operator=(const replayed_store&) = delete;

  /// Call it once, with the first segment, before `add` and `expect`.
  result<void> begin(const segment_header& first);

  /// Shape: the runs of a group follow each other, as `advance` checks.
  result<void> add(const entry_run& run);

  /// Compares a digest, unless its entry was not added or is too old.
  result<void> expect(const state_digest& x);

  /// Closes the store. The base can end with entries that the log has not shown
  /// to be committed. They stay only with `keeps_tail`.
  result<replay_counts> finish(bool keeps_tail);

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

  replayed_store(log_store log, std::unique_ptr<state_connection> db);

  result<void> load(replica_start& x, duplicate_window window);
  result<void> add_entry(replica& to, const shared_bytes& bytes);
  result<void> end_slice();
  result<void> write_entries();
  result<void> apply_ready(replica& x);
  result<void> compare_digests();
  result<void> save_state(replica& x);
  result<void> compact(replica_store& state);
  result<void> write(const write_batch& x);

  log_store log_;
  std::unique_ptr<state_connection> db_;
  clean_channels clean_;
  row_cache rows_;
  std::string data_uuid_;
  /// The position is the group's number.
  std::deque<replica> replicas_;
  std::vector<state_digest> expected_;
  std::size_t slice_bytes_ = 0;
  replay_counts counts_;
};

} // namespace jindou::storage::backup_log
