#pragma once

#include "apps/move/worker.hpp"

namespace jindou::moving {

/// Imports `options.from_file`, prints the result, and returns the exit code.
int import_file(const move_options& options);

} // namespace jindou::moving
