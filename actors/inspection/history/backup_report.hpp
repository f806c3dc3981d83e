#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// The backups of one node, as the command `backups` shows them.
struct backup_report {
  /// One daily backup on the disk.
  struct stored {
    std::int64_t begun_s = 0;
    std::string_view state;
    std::uint64_t bytes = 0;
    std::string path;
  };

  /// The age of the last good backup, or -1 if none is known.
  std::int64_t age_s = -1;
  std::size_t good = 0, corrupt = 0;
  /// The result of the last backup since the node started: "none", "running",
  /// "good", "suspect" or "failed".
  std::string_view last = "none";
  /// The progress of a running backup, from 0 to 100.
  double progress = 0;
  /// Why the backups need attention, or "".
  std::string problem = {};
  std::vector<stored> all = {};
};

} // namespace jindou::actors::inspection
