#pragma once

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

  /// Replaces the file in one durable step.
  result<void> write(const std::string& history) const;
};

} // namespace jindou::storage::backup_log
