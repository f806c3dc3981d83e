#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Prints the moments that a source can restore (`--list-backups`). Returns the
/// exit code.
int list_backups(const configs::options& chosen);

} // namespace jindou::app
