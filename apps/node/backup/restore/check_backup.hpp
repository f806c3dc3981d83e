#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Restores a source into a temporary folder, and checks the result
/// (`--check-backup`). Returns the exit code.
int check_backup(const configs::options& chosen);

} // namespace jindou::app
