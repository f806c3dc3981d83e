#pragma once

#include "messages/basics/bytes.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace jindou::storage {

/// Hears how much of the work is done; returns whether to go on with it.
/// Units: bytes.
using progress_fun
  = std::function<bool(std::uint64_t done, std::uint64_t total)>;

/// Counts the files with a live hold that a backup has found missing or damaged
/// in `files.dir`.
struct missing_files {
  /// Nothing brings a lost file back. So a loss needs attention only for a day.
  static constexpr std::uint64_t new_loss_ms = 86'400'000;

  /// Those that an earlier backup had.
  std::uint64_t saved = 0;
  /// Those that no backup has.
  std::uint64_t lost = 0;
  /// When `lost` has last risen, in milliseconds since 1970.
  std::uint64_t lost_at = 0;

  bool has_new_loss(std::uint64_t now_ms) const {
    // `lost_at` lies in the future if the clock was ahead.
    return lost != 0 && now_ms < lost_at + new_loss_ms
           && lost_at < now_ms + new_loss_ms;
  }

  bool operator==(const missing_files&) const = default;
};

/// Describes the users' files in a backup. Earlier releases saved none.
struct listed_files {
  std::uint64_t count = 0;
  std::uint64_t bytes = 0;
  /// The checksum of their list, which has the checksum of each file.
  std::uint32_t list_crc = 0;
  /// True if `files.dir` had further files, which the backup lacks.
  bool is_partial = false;
  missing_files missing = {};

  bool operator==(const listed_files&) const = default;
};

/// Where the backup log continues a scheduled backup (`storage/backup/log`).
struct log_start {
  /// Empty if no log continues the backup.
  std::string history;
  /// This segment and the later ones have all entries that the backup lacks.
  /// They can also have some that it has. The segment may not exist yet.
  std::uint64_t segment = 0;

  bool operator==(const log_start&) const = default;
};

/// What a backup says of itself. It is written last: a directory without one
/// holds no whole backup.
struct copy_manifest {
  std::uint64_t bytes = 0;
  std::uint32_t crc = 0;
  /// When it was finished, milliseconds since 1970.
  std::uint64_t made = 0;
  listed_files files = {};
  log_start log = {};

  friend bool operator==(const copy_manifest&, const copy_manifest&) = default;
};

/// When it was made, for people.
std::string date_of(const copy_manifest& x);

/// Lines of "name value".
std::string render(const copy_manifest& x);

/// Errors: `fault::corrupt`.
result<copy_manifest> parse_manifest(std::string_view saved);

/// Files of a backup.
std::string copy_store_path(const std::string& dir);
std::string copy_manifest_path(const std::string& dir);
std::string copy_files_path(const std::string& dir);
std::string copy_file_list_path(const std::string& dir);

/// Errors: `fault::not_found`; `corrupt` for a directory without a good one.
result<copy_manifest> read_manifest(const std::string& dir);

/// Takes the next bytes of a file, and how many that makes.
using chunk_fun = std::function<result<void>(byte_span, std::uint64_t)>;

/// Reads the store of a backup.
/// Errors: `fault::corrupt` at the end, if it is not what `wanted` says.
result<void> read_copy(const std::string& path, const copy_manifest& wanted,
                       const chunk_fun& each);

/// Does both, and nothing with the bytes.
/// Errors: also `fault::io` when `progress` returns false.
result<copy_manifest> verify_copy(const std::string& dir,
                                  const progress_fun& progress = {});

/// Makes the directory of a backup, for its owner alone; an empty one will do.
/// Errors: `fault::foreign` if something lies in it, `readonly`, `io`.
result<void> make_copy_folder(const std::string& dir);

/// Returns the file that marks a backup which a node is writing.
std::string copy_mark_path(const std::string& dir);

/// Takes out what a failed backup left, so that the directory will do again.
void drop_copy(const std::string& dir);

/// Deletes only the users' files of a backup, and their list.
void drop_copied_files(const std::string& dir);

/// Synchronises the copied store, sums it up, and writes the manifest.
/// Errors: those of the disk; `fault::io` when `progress` gives it up.
result<copy_manifest> seal_copy(const std::string& dir, std::uint64_t now_ms,
                                const progress_fun& progress,
                                const listed_files& files = {},
                                const log_start& log = {});

} // namespace jindou::storage
