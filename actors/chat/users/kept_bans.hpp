#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstdint>
#include <string>

/// Reads and lifts the bans of erased users
/// (`messages/chat/users/kept_ban.hpp`).
namespace jindou::actors {

/// Returns those of `flags` that are kept.
waiting<result<std::uint32_t>> read_kept_bans(node_call& call, std::string uid,
                                              std::uint32_t flags = UINT32_MAX);

/// Returns false if none of `flags` is kept. It calls `node_call::note_change`.
waiting<result<bool>> lift_kept_bans(node_call& call, std::string uid,
                                     std::uint32_t flags);

} // namespace jindou::actors
