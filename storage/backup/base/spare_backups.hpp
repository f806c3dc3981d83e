#pragma once

#include "storage/backup/base/copy_manifest.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

/// Chooses the *spare* backups. These are the scheduled backups that the node
/// may delete before their turn, when their disk lacks space. Pure.
namespace jindou::storage {

/// What is known about one finished backup with a scheduled name.
struct backup_facts {
  std::string path = {};
  /// The `stamp_of_backup` for which these facts hold.
  std::string stamp = {};
  listed_files files = {};
  /// False for a backup of another store, or of an unknown one.
  bool is_own = true;
  bool is_suspect = false;
  bool is_corrupt = false;
  bool is_verified = true;
  /// True if its name has a time in the future, so that its age is not known.
  bool is_ahead = false;
  /// True if it was made after all those that are ahead.
  bool follows_ahead = false;
  /// True while `backup.command` reads it.
  bool is_read = false;
  /// The key of a missing file of which it has the last copy, or "".
  std::string last_copy = {};
  /// The disk space that its deletion frees, after that of the older ones.
  std::uint64_t freed_bytes = 0;
};

/// Says which good backups can replace older ones.
enum class backup_proof : std::uint8_t {
  /// For a deletion.
  verified,
  /// For an estimate. The verification of a large backup takes minutes.
  expected,
};

/// Returns the indexes of the spare backups, in the order of their deletion.
/// Shape: `all` has the newest first, and those that are ahead last.
std::vector<std::size_t> spare_backups(std::span<const backup_facts> all,
                                       backup_proof proof);

/// Returns the disk space that the deletion of all spare backups frees.
std::uint64_t spare_backup_bytes(std::span<const backup_facts> all,
                                 backup_proof proof);

} // namespace jindou::storage
