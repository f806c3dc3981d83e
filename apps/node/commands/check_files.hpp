#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Runs `--check-files`, which lists the used holds whose file is missing or
/// damaged, in `files.dir` or in the bucket. Returns the exit code.
int check_files(const configs::options& chosen);

} // namespace jindou::app
