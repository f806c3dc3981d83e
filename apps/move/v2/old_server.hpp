#pragma once

#include "apps/move/v2/old_cluster.hpp"

/// Checks the program of v2 and its plugins.
namespace jindou::moving {

/// Stops the run if a node has a version whose data can have another form.
/// Adds a note if it cannot tell the version, or if that version is not v2.2.5.
void check_versions(worker& by, const old_cluster& from);

/// Adds a note for each plugin that stops working with the move.
void note_plugins(worker& by, const old_cluster& from);

} // namespace jindou::moving
