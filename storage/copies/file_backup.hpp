#pragma once

#include "storage/copies/copy_manifest.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Adds the files of `files.dir` to a backup.
namespace jindou::storage {

/// Returns the backup whose files a new backup in `dir` can link to, or "". It
/// is the newest one with files in one of the folders `parents`. It belongs to
/// the same user and file system, and was made before `now_ms`.
std::string previous_backup_of(const std::string& dir,
                               const std::vector<std::string>& parents,
                               std::uint64_t now_ms);

struct file_backup_plan {
  /// The path of `files.dir`.
  std::string from;
  /// The directory of the new backup.
  std::string to;
  /// The result of `previous_backup_of`.
  std::string previous = {};
  /// The bytes that must stay free on the disk of `to`.
  std::uint64_t free_min = 0;
};

struct saved_files {
  listed_files listed;
  /// The disk space that the files need which were left out for lack of it.
  std::uint64_t unsaved_bytes = 0;
  /// The first reason why the backup is partial.
  std::optional<error> lack = {};
};

/// Hard-links the files that the previous backup has, copies the others, and
/// syncs them. If the others do not fit, it copies none of them. No problem
/// with files is an error, because the backup of the store must go on.
/// Errors: `fault::io` if `progress` returns false.
result<saved_files> back_up_files(const file_backup_plan& plan,
                                  const progress_fun& progress);

} // namespace jindou::storage
