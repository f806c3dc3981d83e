#pragma once

#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_format.hpp"

#include <cstdint>
#include <optional>

namespace jindou::storage::backup_log {

/// The state of a history after its last readable batch.
struct history_tip {
  /// That of the last segment.
  segment_header header;
  history_end end = {};
  std::uint64_t position = 0;
  /// Units: ms since 1970.
  std::uint64_t last_ms = 0;
  std::optional<history_tally> tally = {};
};

/// Reads only the last segment that has a header. Returns nothing if there is
/// none.
std::optional<history_tip> read_history_tip(const history_folder& x);

} // namespace jindou::storage::backup_log
