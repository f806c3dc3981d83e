#pragma once

#include "configs/src/options.hpp"

/// The commands return the exit code.
namespace jindou::app::offsite {

int make_backup_key(const configs::options& chosen);
int remove_history(const configs::options& chosen);

} // namespace jindou::app::offsite
