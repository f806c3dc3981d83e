#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Has the running node make a backup (`--backup-to`), and shows how far it is.
/// Returns the exit code.
int backup_to(const configs::options& chosen);

/// Gives free pages back (`--shrink`). Returns the exit code.
int shrink_store(const configs::options& chosen);

} // namespace jindou::app
