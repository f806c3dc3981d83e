#pragma once

#include "storage/backup/log/arrived_files.hpp"
#include "storage/backup/log/entry_queue.hpp"
#include "storage/backup/log/history/history_note.hpp"
#include "storage/backup/log/history/history_writer.hpp"
#include "storage/backup/log/stored_entries.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::backup_log {

/// Writes the backup log of a running node. It continues the history of the
/// data directory where it can, and otherwise begins a new one. All functions
/// block, and one thread at a time may call them.
class log_keeper {
public:
  struct parts {
    history_note note;
    std::string log_folder;
    std::string data_uuid;
    /// The last entries of the store at its start. A history with later ones
    /// does not belong to this store, for example after a disk image was put
    /// back.
    group_indexes started_with;
    bool is_single_node = true;
    std::shared_ptr<entry_queue> queue = std::make_shared<entry_queue>();
  };

  struct request {
    /// Units: ms since 1970.
    std::uint64_t now_ms = 0;
    /// A base is about to begin, and needs no earlier segment.
    bool ends_segment = false;
    bool is_last = false;
    std::vector<staged_file> files = {};
    /// See `history_tally`. 0 keeps the cluster that a member's history has.
    std::uint64_t cluster = 0;
    /// See `absence_watch::absences`.
    std::vector<absence> absences = {};
  };

  explicit log_keeper(parts x);

  /// Writes all entries of the queue. After an error, a later call reads them
  /// from the store.
  result<void> write(const request& x);

  /// Drops the entries of the queue and closes the history, as an error does.
  void skip();

  /// Null before the first write, and after an error.
  const history_writer* history() const {
    return writer_ ? &*writer_ : nullptr;
  }

  /// Returns a time, once, if the history may lack the files since then.
  std::optional<std::uint64_t> take_unsaved_since_ms() {
    return std::exchange(unsaved_since_ms_, std::nullopt);
  }

private:
  struct work {
    const request& asked;
    std::vector<replica_checkpoint> replicas;
    group_indexes applied = {};
    std::vector<entry_run> runs = {};
  };

  result<std::vector<replica_checkpoint>> read_replicas();
  result<void> write(work& x);
  result<void> resume(std::uint64_t now_ms);
  result<void> begin_history(const group_indexes& last, const request& asked);
  history_descent descent_at(const group_indexes& last) const;
  bool is_ahead_of_store(const history_folder& x) const;
  history_tally next_tally(const request& asked);
  result<void> mark_segment(const request& asked);
  result<void> end_at_gap(const char* why, const request& asked);
  result<void> append(const work& x, std::vector<entry_run> runs);
  std::vector<state_digest> due_digests(const work& x);

  parts parts_;
  std::optional<connection> db_;
  std::optional<history_writer> writer_;
  /// True until the first attempt to continue the history has ended.
  bool is_starting_ = true;
  /// The entries whose digests the history has, and when it got the last ones.
  group_indexes digested_;
  std::uint64_t digested_ms_ = 0;
  std::optional<std::uint64_t> unsaved_since_ms_;
  /// The histories that this process has written.
  std::set<std::string> written_;
};

} // namespace jindou::storage::backup_log
