#pragma once

#include "storage/backup/base/folders/live_holds.hpp"
#include "storage/backup/base/spare_backups.hpp"

#include <span>
#include <string>

/// Finds out what the deletion of a backup gains, and what it loses. Both
/// functions read the disk.
/// Shape: `all` has the order that `spare_backups` needs.
namespace jindou::storage {

/// Sets `freed_bytes` of each backup. A file counts for the newest backup that
/// has a hard link to it. It does not count if the newest of all has one, a
/// backup of another store, or anything else.
void measure_backups(std::span<backup_facts> all);

/// Returns the key of a file in `x` that has a live hold, and of which neither
/// `files_dir` nor another backup of this store has a copy. Otherwise "". A
/// hold that cannot be read counts as live.
std::string find_last_copy(const backup_facts& x,
                           std::span<const backup_facts> all,
                           const std::string& files_dir, live_holds& holds);

} // namespace jindou::storage
