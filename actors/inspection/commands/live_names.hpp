#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// Returns at most `limit` names of users, channels and sessions in memory that
/// start with `begin`. If `begin` has no colon yet, it returns only prefixes
/// such as `user:`. Users that are online on other nodes are included.
std::vector<std::string> live_names(const node_parts& of,
                                    std::string_view begin, std::size_t limit);

/// Sets `live_names` as the tab completion of each command that has `user:` in
/// its usage and no completion of its own.
void complete_live_names(registry& all, const node_parts& of);

} // namespace jindou::actors::inspection
