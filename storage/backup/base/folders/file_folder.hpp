#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

/// Reads and writes a folder in which each user's file lies at its key. That is
/// `files.dir`, or its copy in a backup.
namespace jindou::storage {

struct file_sum {
  std::uint64_t bytes = 0;
  std::uint32_t crc = 0;

  bool operator==(const file_sum&) const = default;
};

/// Calls `on_key` for the files in `dir`, in the order of their keys. It skips
/// other names, and keeps only the names of three folders in memory. After
/// `on_unreadable`, it goes on with the next folder.
/// Errors: those of `on_key`.
result<void>
each_stored_key(const std::string& dir,
                const std::function<result<void>(const std::string&)>& on_key,
                const std::function<void(const error&)>& on_unreadable);

/// Errors: `fault::not_found`, also for anything but a regular file, and those
/// of the disk.
result<std::uint64_t> size_of_file(const std::string& path);

/// Reads a whole regular file, and passes its parts to `each`.
/// Errors: those of `size_of_file` and of `each`.
result<file_sum> read_summed(const std::string& path, const chunk_fun& each);

/// The result of a copy whose target could be written.
struct copied_file {
  file_sum sum;
  /// If it has a value, the source could not be read, and there is no target.
  std::optional<error> unreadable = {};
};

/// Copies a file to a new path, and calls `each` after each part. It does not
/// sync the copy.
/// Errors: those of the target and of `each`.
result<copied_file> copy_summed(const std::string& from, const std::string& to,
                                const chunk_fun& each);

/// Creates the folders of a file, without syncing them.
result<void> make_folders_for(const std::string& path);

/// Makes all writes to the file system of `dir` durable. For many small files,
/// that is much faster than a sync of each file and folder.
result<void> sync_file_system(const std::string& dir);

/// The error of work that its `progress_fun` has ended.
error cancelled_work();

} // namespace jindou::storage
