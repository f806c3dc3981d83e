#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace jindou::storage {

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
  /// When the write that is under way has begun.
  std::optional<std::chrono::steady_clock::time_point> writing_since = {};
  /// The durable part names all files that have arrived up to this time. A file
  /// can enter the log after its message.
  std::uint64_t files_until_ms = 0;

  /// Returns `fault`, or else says that the disk hangs.
  std::string problem(std::chrono::steady_clock::time_point now) const {
    constexpr std::chrono::seconds write_time_max{30};
    return fault.empty() && writing_since
               && now > *writing_since + write_time_max
             ? "a write to the backup log hangs. Check the disk of backup.dir"
             : fault;
  }
};

} // namespace jindou::storage
