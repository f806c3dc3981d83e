#pragma once

#include "storage/backup/base/folders/file_list.hpp"

#include <cstdint>
#include <functional>
#include <string>

/// Finds corrupt files in a backup, and repairs them.
namespace jindou::storage {

/// Selects one of `count` parts of a backup's files. By default, it has all.
struct file_part {
  /// So each file is verified at least once in this number of days.
  static constexpr std::uint32_t count_max = 16;

  std::uint32_t index = 0;
  std::uint32_t count = 1;

  /// Returns the part for a day. It has at most about 1 GiB or 16,000 files,
  /// unless that needs more than `count_max` parts.
  /// Units: `day` counts from 1970.
  static file_part of_day(const listed_files& all, std::uint64_t day);

  bool contains(const listed_file& x) const;
};

/// Gets a file that is missing or corrupt, and a text that says so.
using bad_file_fun
  = std::function<void(const listed_file&, const std::string&)>;

/// Compares the files in `part` with their checksums. It calls `go_on` about
/// once for each MiB.
/// Errors: those of `each_listed_file`, and `fault::io` if `go_on` returns
/// false.
result<void> verify_files(const std::string& backup_dir,
                          const listed_files& all, file_part part,
                          const bad_file_fun& on_bad,
                          const std::function<bool()>& go_on);

/// Copies a file from `files_dir` into a backup again. It overwrites the bytes
/// in place, which also repairs all backups that have a hard link to them.
/// Errors: `fault::not_found` or `fault::corrupt` if the original is gone or
/// has another checksum, and those of the disk.
result<void> repair_file(const std::string& backup_dir,
                         const std::string& files_dir, const listed_file& x);

} // namespace jindou::storage
