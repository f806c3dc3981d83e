#pragma once

#include "configs/src/options.hpp"
#include "storage/backup/restore/sources/source_comparison.hpp"

#include <string>

namespace jindou::app {

/// Returns the lines that list the erasures and the losses of rights which
/// `newer` has, and the store in the data directory lacks. If it cannot read
/// all of them, a line says so.
std::string changes_undone_by_store(const configs::options& chosen,
                                    const storage::newest_history& newer);

} // namespace jindou::app
