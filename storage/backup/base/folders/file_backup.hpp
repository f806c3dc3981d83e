#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/base/folders/live_holds.hpp"
#include "storage/backup/base/saved_copies.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Adds the files of `files.dir` to a backup.
namespace jindou::storage {

struct file_backup_plan {
  /// The path of `files.dir`.
  std::string from;
  /// The directory of the new backup.
  std::string to;
  /// The holds of the store in that backup.
  live_holds& holds;
  /// The result of `backups_in`.
  std::vector<earlier_backup> earlier = {};
  std::uint64_t now_ms = 0;
  /// The bytes that must stay free on the disk of `to`.
  std::uint64_t free_min = 0;
  /// Gets the free bytes that the backup needs, if the disk has less. It may
  /// delete earlier backups, but not the last copy of a file.
  std::function<void(std::uint64_t)> make_space = {};
};

struct saved_files {
  listed_files listed;
  /// The disk space that the files need which were left out for lack of it.
  std::uint64_t unsaved_bytes = 0;
  /// The first reason why the backup is partial.
  std::optional<error> lack = {};
};

/// Hard-links the files that the previous backup has, copies the others, and
/// syncs them. If the others do not fit, it copies none of them. It takes a
/// missing or damaged file with a live hold from an earlier backup, so each
/// complete backup can replace the earlier ones. No problem with files is an
/// error, because the backup of the store must go on.
/// Errors: `fault::io` if `progress` returns false.
result<saved_files> back_up_files(const file_backup_plan& plan,
                                  const progress_fun& progress);

} // namespace jindou::storage
