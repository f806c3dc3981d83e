#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Carries out `--keep-store`, and returns the exit code. The store gets a new
/// identity as in a restore, and supersedes all that the backups have.
int keep_store(const configs::options& chosen);

} // namespace jindou::app
