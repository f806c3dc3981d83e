#pragma once

#include "configs/options.hpp"

namespace jindou::app {

/// Lists the damage of a data directory or backup (`--check-store`). Returns
/// the exit code.
int check_store(const configs::options& chosen);

/// Prints the messages of one as JSON lines (`--export`). Returns the exit
/// code.
int export_store(const configs::options& chosen);

} // namespace jindou::app
