#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/files/file_status.hpp"

/// The switch that keeps the sweeper of the whole cluster from deleting files.
namespace jindou::actors {

/// Returns why files may not be deleted. `values` are those of group 0. Pure.
deletion_pause pause_by(const control_values& values,
                        const option_values& config);

/// Says whether files may be deleted now, and why not.
waiting<result<deletion_pause>> read_deletion_pause(node_call& call,
                                                    shared_options config);

/// Pauses the deletion. Resuming also ends the pause after a restore.
waiting<result<void>> store_deletion_pause(node_call& call, bool pauses);

} // namespace jindou::actors
