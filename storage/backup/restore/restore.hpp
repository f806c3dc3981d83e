#pragma once

#include "storage/backup/base/copy_identity.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/restore/file_restore.hpp"
#include "storage/backup/restore/replay.hpp"
#include "storage/start/data_folder.hpp"

#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

/// What a restore made.
struct restored_store {
  std::string data_uuid;
  std::uint64_t bytes = 0;
  /// The secret files that were already there and differ from the backup.
  std::vector<std::string> differing_secrets = {};
  restored_files files = {};
  /// See `replayed_files::unconfirmed`.
  std::uint64_t unconfirmed_files = 0;
  std::optional<backup_log::replay_report> replayed = {};
};

/// What a restore reads.
struct restore_source {
  std::string backup_dir;
  /// With a value, the log that the backup names continues it.
  std::optional<backup_log::replay_order> log = {};
  /// A folder with secrets that win over those of the backup, or "".
  std::string secrets_dir = {};
};

/// Where the users' files of a restored store lie.
struct files_target {
  /// A restore adds the files to this folder, unless it is empty.
  std::string dir = {};
  /// A replay then counts the files that the node has deleted there since.
  bool is_bucket = false;
};

/// Makes the store of a data directory from a backup: the same messages, a new
/// identity. Secrets that lie there stay, those that are missing come from the
/// backup. The store gets its name last; until then, and when it fails, a file
/// says that there is to be one: starts refuse, another restore takes over.
class store_restore {
public:
  /// Locks the directory.
  /// Errors: `fault::foreign` for a directory with a store, `locked`, and those
  /// of the disk.
  static result<store_restore> begin(const std::string& data_dir);

  store_restore(store_restore&& x) noexcept;
  store_restore& operator=(store_restore&&) = delete;

  /// Removes the drafts, and the `download_folder`. After a kill, the next
  /// process that locks the directory does that.
  ~store_restore();

  /// Creates an empty folder in the data directory.
  result<std::string> download_folder() const;

  /// Errors: `fault::corrupt` for a backup that is not whole, `newer_schema`,
  /// `full`, `membership`, those of `replay` and those of the disk.
  result<restored_store> run(const restore_source& from,
                             const restore_target& to,
                             const files_target& files,
                             const progress_fun& progress);

private:
  store_restore(data_folder folder, std::string dir);

  data_folder folder_;
  /// It is empty after a move.
  std::string dir_;
};

/// Gives the store of a stopped node the new identity of a restored one, and
/// returns its UUID.
/// Errors: `fault::locked`, `membership`, and those of a start.
result<std::string> restore_in_place(const std::string& data_dir,
                                     const restore_target& to);

/// Restores one backup without its log. See `store_restore`.
result<restored_store> restore(const std::string& backup_dir,
                               const std::string& data_dir,
                               const progress_fun& progress,
                               const restore_target& to = {},
                               const std::string& files_dir = {});

} // namespace jindou::storage
