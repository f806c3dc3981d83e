#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/files/file_status.hpp"

#include <cstdint>

/// The switch that keeps the sweeper of the whole cluster from deleting files.
namespace jindou::actors {

/// True if the store is a copy, and nobody has resumed the deletion since.
/// `values` are those of group 0. For `copied_ms`, see `file_status`. Pure.
bool awaits_resume_of_copy(const control_values& values,
                           std::uint64_t copied_ms);

/// Returns why files may not be deleted. Pure.
deletion_pause pause_by(const control_values& values,
                        const option_values& config,
                        std::uint64_t copied_ms = 0);

/// Says whether files may be deleted now, and why not.
waiting<result<deletion_pause>>
read_deletion_pause(node_call& call, shared_options config,
                    std::uint64_t copied_ms = 0);

/// Pauses the deletion. Resuming also ends the pause after a restore or a copy
/// that was found up to `now_ms`.
waiting<result<void>> store_deletion_pause(node_call& call, bool pauses,
                                           std::uint64_t now_ms = 0);

} // namespace jindou::actors
