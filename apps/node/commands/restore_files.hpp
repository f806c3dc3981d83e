#pragma once

#include "configs/src/options.hpp"
#include "storage/backup/base/saved_copies.hpp"

#include <string>
#include <vector>

namespace jindou::app {

/// Returns `dir` if it is a backup, and otherwise the backups in it.
std::vector<storage::earlier_backup> backups_at(const std::string& dir,
                                                const configs::options& chosen);

/// Runs `--restore-files`, which copies the missing and damaged files with a
/// live hold from backups into `files.dir`. Returns the exit code.
int restore_missing_files(const configs::options& chosen);

} // namespace jindou::app
