#pragma once

#include "storage/copies/copy_manifest.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

struct restored_files {
  std::uint64_t added = 0;
  /// The files that the folder already had.
  std::uint64_t kept = 0;
  /// The files that were left out, because they are corrupt in the backup or
  /// missing from it.
  std::uint64_t corrupt = 0;
};

/// Copies those files of a backup that `files_dir` lacks. It changes and
/// deletes none. A file gets its name only when it is complete and durable, so
/// an interrupted restore can be repeated.
/// Errors: those of `each_listed_file` and of the disk of `files_dir`, and
/// `fault::io` if `progress` returns false.
result<restored_files> restore_files(const std::string& backup_dir,
                                     const listed_files& all,
                                     const std::string& files_dir,
                                     const progress_fun& progress);

} // namespace jindou::storage
