#pragma once

#include "messages/basics/ids.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/log/history/history_facts.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

/// A time in which a restore can reach every moment: some bases, and the
/// unbroken log after the first of them.
/// Units: ms since 1970.
struct restorable_span {
  /// The name for `--history`. It is unique in its source.
  std::string history;
  /// The data directory that has written it. A restore makes a new one.
  std::string data_uuid;
  node_id node = 0;
  /// When each base was finished, in ascending order. It is not empty.
  std::vector<std::uint64_t> bases_ms;
  /// The time of the last batch, or that of the last base if it is later.
  std::uint64_t end_ms = 0;
  /// True if the node is known to have committed entries that the span lacks.
  bool ends_at_gap = false;
  /// The id of its history, or "" for a backup that was made without a log.
  std::string id = {};
  /// It has no bytes if the span has no log.
  backup_log::history_end end = {};
  /// The position at its end, or 0 if that is unknown.
  std::uint64_t position = 0;
  /// The log of release 0.10.0 has no tally, and an empty descent.
  std::optional<backup_log::history_tally> tally = {};
  backup_log::history_descent descent = {};
  /// True if another span has the same id, but other entries.
  bool is_fork = false;
  /// When its last base was uploaded, or 0.
  std::uint64_t uploaded_ms = 0;

  /// See `history_tally::cluster`.
  std::uint64_t cluster() const {
    return tally ? tally->cluster : 0;
  }
};

/// A base and the log after it, on the local disk.
struct fetched_history {
  /// A backup, as `storage::restore` reads it.
  std::string base_dir;
  /// The `backup_log::log_folder` with the history that the base names. Empty
  /// if no log continues the base.
  std::string log_dir;
  /// A folder with secrets that are newer than the base, in the form of a
  /// backup's secrets. Empty if there is none.
  std::string secrets_dir = {};
  /// A folder with the configuration files of the node. Empty if there is none.
  std::string configuration_dir = {};
};

/// Where `--restore-from`, `--list-backups` and `--check-backup` read: a
/// `backup.dir`, or an off-site copy. No function changes the source.
class backup_source {
public:
  virtual ~backup_source() = default;

  virtual result<std::vector<restorable_span>> spans() = 0;

  /// Like `spans`, but it may read only the end of each history, and so miss a
  /// gap before it. A start cannot wait for more.
  virtual result<std::vector<restorable_span>> ends() {
    return spans();
  }

  /// Returns the histories that have a log, but no complete base. No restore
  /// can read them. Their `bases_ms` has a time from their log. Call it after
  /// one of the two functions above.
  virtual result<std::vector<restorable_span>> remains() = 0;

  /// Provides the newest base of `span` that is not after `until_ms`, and its
  /// log. The restore lists the erasures in the log after that time, so the log
  /// should reach the end of the span. It may fill the empty folder `work_dir`,
  /// which the caller removes.
  virtual result<fetched_history> fetch(const restorable_span& span,
                                        std::uint64_t until_ms,
                                        const std::string& work_dir,
                                        const progress_fun& progress) = 0;

  /// Describes the corrupt parts that the other functions have left out.
  virtual std::vector<std::string> damage() const {
    return {};
  }
};

} // namespace jindou::storage
