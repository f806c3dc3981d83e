#pragma once

#include "apps/move/file/merge/import_run.hpp"

namespace jindou::moving {

/// Writes the profiles, the bans and the privacy settings of all users, and
/// marks those whom the node has erased.
void write_users(import_run& run);

} // namespace jindou::moving
