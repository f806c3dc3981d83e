#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Makes the data directory from a backup and its log (`--restore-from`).
/// Returns the exit code.
int restore_from(const configs::options& chosen);

} // namespace jindou::app
