#pragma once

#include "storage/backup/base/folders/file_list.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Finds the copies of a user's file in existing backups.
namespace jindou::storage {

struct earlier_backup {
  std::string dir;
  copy_manifest manifest;
  /// True if it lies on the file system of the directory that asks.
  bool allows_links = false;
};

/// Returns the whole backups with files in the folders `parents`. Those that
/// allow links to `dir` come first, then the newest. One that is dated after
/// `now_ms` counts as the oldest. Each belongs to this user or to the owner of
/// `dir`.
std::vector<earlier_backup> backups_in(const std::vector<std::string>& parents,
                                       const std::string& dir,
                                       std::uint64_t now_ms);

struct saved_copy {
  std::string path;
  file_sum sum;
  /// The index of its backup.
  std::size_t rank = 0;
  bool allows_links = false;
};

/// Searches backups in their order. It reads the list of a backup only when it
/// needs a checksum from it, and ignores a backup whose list is corrupt.
class saved_copies {
public:
  explicit saved_copies(std::vector<earlier_backup> all);

  /// Returns the first copy from the backup `first_rank` on that still has its
  /// listed size. That must be `bytes`, unless `bytes` is 0. Ascending keys are
  /// the fastest.
  std::optional<saved_copy> find(const std::string& key, std::uint64_t bytes,
                                 std::size_t first_rank = 0);

private:
  struct source {
    earlier_backup backup;
    std::optional<bool> has_sound_list = {};
    std::optional<file_list_reader> list = {};
    /// The last key that was searched in `list`.
    std::string passed = {};

    std::optional<file_sum> sum_of(const std::string& key);
  };

  std::vector<source> all_;
};

} // namespace jindou::storage
