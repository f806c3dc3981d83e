#pragma once

#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/backup/restore/file_restore.hpp"
#include "storage/backup/restore/replay.hpp"

#include <cstdint>
#include <string>

/// The users' files of a store after its `replay`.
namespace jindou::storage::backup_log {

struct replayed_backup {
  std::string base_dir;
  copy_manifest base;
  replay_order order;
  /// The folder with the result of the replay.
  std::string store_dir;
};

struct replayed_files {
  /// Its `corrupt` counts the needed files that are still missing or damaged.
  restored_files counts = {};
  /// The uploads that were announced, and whose arrival the log does not have.
  awaited_uploads awaited = {};
  /// How many of those are in use.
  std::uint64_t unconfirmed = 0;
};

/// Copies the files of the base and of its log that the store needs. A file
/// that was erased before the moment does not return. One that has arrived
/// after it does, if the store awaits it.
/// Errors: those of `restore_files` and of `stored_holds`.
result<replayed_files> restore_replayed_files(const replayed_backup& from,
                                              const std::string& files_dir,
                                              const progress_fun& progress);

/// For files in a bucket, of which no backup has a copy: counts those that the
/// store needs, and that the node has deleted after the moment.
/// Errors: those of `stored_holds`.
result<std::uint64_t> count_deleted_files(const replayed_backup& from);

} // namespace jindou::storage::backup_log
