#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/base/folders/file_list.hpp"
#include "storage/backup/base/folders/live_holds.hpp"
#include "storage/backup/base/saved_copies.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace jindou::storage {

struct restored_files {
  std::uint64_t added = 0;
  /// The files that the folder already had.
  std::uint64_t kept = 0;
  /// The files that were left out, because they are corrupt in the backup or
  /// missing from it.
  std::uint64_t corrupt = 0;
  /// The files that the folder had with other bytes.
  std::uint64_t replaced = 0;
};

/// Copies those files of a backup that `files_dir` lacks, or has with another
/// checksum. It deletes none. A file gets its name only when it is complete and
/// durable, so an interrupted restore can be repeated.
/// Errors: those of `each_listed_file` and of the disk of `files_dir`, and
/// `fault::io` if `progress` returns false.
result<restored_files> restore_files(const std::string& backup_dir,
                                     const listed_files& all,
                                     const std::string& files_dir,
                                     const progress_fun& progress);

/// Takes the path of a file's copy. Returns false if that copy is needed, but
/// missing or corrupt.
using file_taker
  = std::function<result<bool>(const std::string&, const listed_file&)>;

/// The same for the files that `offer` passes to its argument.
result<restored_files> restore_offered_files(
  const std::string& files_dir,
  const std::function<result<void>(const file_taker&)>& offer);

/// The same for the files with a live hold, from the first backup that has a
/// sound copy. A node may serve from `files_dir` meanwhile.
/// Errors: those of `holds` and of the disk of `files_dir`.
result<restored_files> restore_held_files(saved_copies& from, live_holds& holds,
                                          const std::string& files_dir);

} // namespace jindou::storage
