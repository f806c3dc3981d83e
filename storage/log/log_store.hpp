#pragma once

#include "messages/log/entries/snapshot.hpp"
#include "storage/error.hpp"
#include "storage/log/quarantine_table.hpp"
#include "storage/snapshots/installed_replica.hpp"
#include "storage/start/start_report.hpp"
#include "storage/start/store_start.hpp"
#include "storage/state_change.hpp"

#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Everything that one transaction writes, in this order.
struct write_batch {
  const state_change* cut = nullptr;
  const state_change* fold = nullptr;
  std::span<const log_batch* const> batches;
  std::span<const event_to_keep> quarantined;
};

/// What a flush did.
struct flush_report {
  /// One per batch, in their order.
  std::vector<flush_result> results;
  std::uint64_t entries = 0;
  std::uint64_t bytes = 0;
};

/// The one writer of a node's store: log, votes, cuts and folds, one
/// transaction and one fsync per flush. Passive, for one thread.
class log_store {
public:
  /// Locks the directory, opens or makes the store, reads what every replica
  /// needs, counts the boot. `report` tells it all.
  /// Errors: `fault::locked`, `foreign`, `newer_schema`, `readonly`, `corrupt`
  ///         and those of the disk.
  static result<log_store> open(const store_options& options,
                                start_report& report);

  log_store(log_store&&) noexcept;
  log_store& operator=(log_store&&) noexcept;
  ~log_store();

  /// Makes a batch durable, all of it or nothing.
  /// Shape:  entries of a job follow the last index of their group, after its
  ///         `cut_from`; groups are those of healthy replicas.
  /// Errors: what `passes` is survivable: nothing happened. After any other
  ///         fault the process must end.
  result<flush_report> flush(const write_batch& batch);

  /// Looks whether the files of the store are still in their place; a flush
  /// does so before it says that it is done. This call also releases the read
  /// lock that flushes keep, so an idle node has none.
  /// Errors: `fault::gone`.
  result<void> look_at_files() const;

  /// Checkpoints when the write-ahead log is long enough. Between flushes.
  /// Errors: `fault::full` is survivable, every other one ends the process.
  result<std::optional<checkpoint_state>> checkpoint_if_due();

  /// Checkpoints at once, as far as readers let it. Between flushes.
  /// Errors: likewise.
  result<checkpoint_state> checkpoint();

  /// Takes the old versions of erased rows out of both files, with a WAL
  /// checkpoint that empties the write-ahead log. It does nothing if no rows
  /// were erased since then. Returns false if a reader has prevented it.
  /// Errors: likewise.
  result<bool> checkpoint_erased();

  /// Empties the write-ahead log and closes the store.
  result<void> close();

  std::uint32_t wal_pages() const;

  std::uint64_t page_bytes() const;

  /// Marks the replica of a group as damaged, for this process and all later
  /// ones. What it still gets is written but never covered.
  /// Errors: as `flush`.
  result<void> set_aside(group_id group);

  /// Stores one chunk of a snapshot beside the group's replica. Call this and
  /// the following functions between flushes.
  /// Errors: `is_damage` for invalid bytes, and otherwise as `flush`. All
  /// chunks of the group are then discarded.
  result<void> write_snapshot(const snapshot_write& x);

  /// Replaces the group's replica with the complete snapshot. Later flushes
  /// ignore the state checkpoints and compaction steps of the old replica.
  /// Errors: as `write_snapshot`. The old replica then stays in place.
  result<installed_replica> install_snapshot(const snapshot_install& x);

  /// Discards the chunks of a group that were not installed.
  void discard_snapshot(group_id group);

  /// Deletes some rows of replaced replicas and discarded snapshots. Returns
  /// false if none were left.
  /// Shape: no `state_store` still uses a replaced replica.
  /// Errors: as `flush`.
  result<bool> delete_unused_rows();

  /// True if there are rows for `delete_unused_rows`, or chunks of a snapshot.
  bool has_unused_rows();

  /// True if `x` is work for a replica that a snapshot has replaced.
  bool is_stale(const state_change& x) const;

  /// What was set aside. Between flushes.
  quarantine_table quarantine();

  /// Begins a copy of the store in a file that is not there yet. Between
  /// flushes; dropped before the store closes.
  result<page_copy> copy_to(const std::string& path);

  /// See `connection::pages_written`.
  std::uint32_t pages_written() const;

  /// Returns the size of the pages that the store fills before its file grows,
  /// or 0 if it cannot be read. Call it between flushes.
  std::uint64_t free_page_bytes();

  // The disk space of the directory; see `data_folder`.
  result<std::uint64_t> free_bytes() const;
  bool reserve(std::uint64_t bytes);
  std::uint64_t reserved() const;
  std::uint64_t use_reserve();

private:
  struct inner;

  explicit log_store(std::unique_ptr<inner> x);

  std::unique_ptr<inner> inner_;
};

} // namespace jindou::storage
