#pragma once

#include "storage/backup/base/copy_manifest.hpp"

#include <chrono>
#include <string>
#include <vector>

/// Deletes the parts of the backup log that no scheduled backup needs.
namespace jindou::storage::backup_log {

/// True if a process writes any history in `log_folder` other than `own`.
bool has_other_writer(const std::string& log_folder, const std::string& own);

/// Keeps the segments from each of `bases` on, and the newest segment of the
/// history `own`. It also keeps those that were written within `grace`.
/// Shape: no scheduled backup is under way, and no other process writes here.
result<void> prune_log(const std::string& log_folder,
                       const std::vector<log_start>& bases,
                       const std::string& own, std::chrono::seconds grace);

/// Deletes all histories that no process is writing.
result<void> remove_log(const std::string& log_folder);

} // namespace jindou::storage::backup_log
