#pragma once

#include <cstdint>
#include <string>

namespace jindou::app {

/// How far the backup log is durable. Its service publishes this several times
/// a second, also on an idle node.
struct log_progress {
  /// The history that the node is writing. Empty while it writes none.
  std::string history;
  /// The newest segment, or 0 before the first. The earlier ones are complete.
  /// After a crash, one of those can end with a part of a frame.
  std::uint64_t segment = 0;
  /// The durable part of that segment. It ends with a whole frame.
  std::uint64_t bytes = 0;
  /// That part has all entries that were committed up to this time.
  /// Units: ms since 1970.
  std::uint64_t complete_until_ms = 0;
  /// Says why the node cannot write the log, or is empty.
  std::string fault = {};
  /// True if another node may use the same backups, because the data directory
  /// is a copy. Then no off-site backup may be deleted.
  bool pauses_deletions = false;
};

} // namespace jindou::app
