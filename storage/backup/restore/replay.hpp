#pragma once

#include "messages/log/state/duplicate_window.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/restore/later_changes.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage::backup_log {

/// Names the log after a base, and the moment at which its replay ends.
struct replay_order {
  /// The `log_folder` with the history that the base names.
  std::string log_dir;
  /// All Raft groups get the entries that have arrived up to this time.
  /// Units: ms since 1970.
  std::uint64_t until_ms = 0;
  /// For logs that do not set their own.
  duplicate_window window = {};
};

struct replay_counts {
  /// The applied entries, including those in the tail of the base.
  std::uint64_t entries = 0;
  /// The recorded digests that were compared. All were equal.
  std::uint64_t digests = 0;
  /// The applied entries that no compared digest covers.
  std::uint64_t unproved = 0;
};

struct replay_report {
  replay_counts counts = {};
  later_changes later = {};
  /// `later` covers the log up to this time. Units: ms since 1970.
  std::uint64_t read_until_ms = 0;
};

/// Brings the copy of a base, `store.db` in `dir`, to a later moment. It reads
/// the rest of the log too, for the digests and the later changes. Corruption
/// after the moment only ends that.
/// Errors: those of `history_reader` and `replayed_store`, and `fault::io` if
/// `progress` returns false.
result<replay_report> replay(const std::string& dir, const copy_manifest& base,
                             const replay_order& order,
                             const progress_fun& progress);

} // namespace jindou::storage::backup_log
