#pragma once

#include <string>

/// A node that is killed during a backup leaves a copy of its data that no
/// erasure reaches. So the data directory names the backup while it is written.
namespace jindou::storage {

/// Call it before the first write to `dir`. It ignores errors, because a full
/// data disk must not prevent a backup.
void note_running_backup(const std::string& data_dir, const std::string& dir);

/// Call it when the backup is complete or removed.
void forget_running_backup(const std::string& data_dir, const std::string& dir);

/// Removes the data of the noted backup, unless it is complete. Returns its
/// directory, or "" if there was nothing to remove.
/// Shape: this node is not writing a backup.
std::string remove_interrupted_backup(const std::string& data_dir);

} // namespace jindou::storage
