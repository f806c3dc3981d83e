#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// The off-site copy of one node. Units: times are ms since 1970, or 0.
struct offsite_report {
  /// "off", "waiting" for a local backup, "uploading" or "checking" a base,
  /// "failed" or "ok". A `backup_report` can also have "stalled".
  std::string_view state = "off";
  /// When the node began to write the copy.
  std::uint64_t started_ms = 0;
  /// The copy has all messages up to this time.
  std::uint64_t until_ms = 0;
  /// The users' files that it lacks, and a time before their arrival.
  std::size_t files_waiting = 0;
  std::uint64_t files_since_ms = 0;
  /// The oldest history at `backup.url`, also of another node.
  std::uint64_t oldest_ms = 0;
  std::string oldest_name = {};
  /// The last failure, or why the node deletes nothing. Otherwise "".
  std::string problem = {};
  /// True if the node cannot write the copy, or has not repaired it yet.
  bool is_failing = false;
  /// What the node has last found missing or damaged, and when.
  std::string damage = {};
  std::uint64_t damage_ms = 0;
  /// True for a folder that is not off-site.
  bool is_on_disk_of_store = false;
  /// True if the node may not delete the old versions of its objects.
  bool keeps_versions = false;

  /// Returns up to when the copy has all messages and files, or 0.
  std::uint64_t safe_until_ms() const {
    return files_waiting == 0 ? until_ms : std::min(until_ms, files_since_ms);
  }
};

/// What the operator can ask of the off-site copy.
enum class offsite_request : std::uint8_t { new_base, verify };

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
  /// The local log has all messages up to this time, or it is 0.
  /// Units: ms since 1970.
  std::uint64_t log_until_ms = 0;
  offsite_report offsite = {};
  /// What the operator should know of an off-site copy that works, or "".
  std::string offsite_note = {};
};

} // namespace jindou::actors::inspection
