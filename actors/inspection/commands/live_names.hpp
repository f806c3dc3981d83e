#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// Returns the names of living users, channels and sessions that begin so, at
/// most `limit`; before the colon the kinds alone: `user:`.
std::vector<std::string> live_names(const node_parts& of,
                                    std::string_view begin, std::size_t limit);

/// Gives all commands whose usage says `user:` and that complete nothing of
/// their own the names of living actors.
void complete_live_names(registry& all, const node_parts& of);

} // namespace jindou::actors::inspection
