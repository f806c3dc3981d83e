#pragma once

#include "storage/backup/log/history/history_facts.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage::backup_log {

/// The file `backup-history`, in which a data directory names the history that
/// it writes. A copy of the directory finds no history there, because its
/// original may continue that.
struct history_note {
  std::string data_dir;
  /// See `read_copied_ms`.
  std::uint64_t copied_ms = 0;

  /// Returns "" if there is no history.
  result<std::string> read() const;

  /// Returns the history that the file names, also in a copy, or "".
  std::string last_history() const;

  /// Replaces the file in one durable step.
  result<void> write(const std::string& history) const;
};

/// The file `restored-from`, in which a restore leaves the descent for the
/// histories of the new store.
struct restore_note {
  history_descent descent = {};
  /// When the store was restored. Units: ms since 1970.
  std::uint64_t restored_ms = 0;

  /// Returns an empty note if the directory has none for this store.
  static restore_note read(const std::string& data_dir,
                           const std::string& data_uuid);

  /// It also removes the `history_note` of the earlier store.
  result<void> write(const std::string& data_dir,
                     const std::string& data_uuid) const;
};

} // namespace jindou::storage::backup_log
