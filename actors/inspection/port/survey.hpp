#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/merged_table.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// The command line for each node that a survey queries.
using node_lines = std::map<node_id, std::string>;

/// Sends read-only commands to several nodes, which may include this node.
/// Calls `done` with one response per node, sorted by node, after at most 2 s.
/// Call it on the thread that runs the shell commands, where `done` also runs.
/// With `admin`, which names the caller, the commands may be admin commands.
void survey(const node_parts& of, const later_fun& later,
            const node_lines& lines,
            std::function<void(std::vector<node_answer>)> done,
            const std::optional<std::string>& admin = {});

/// Returns the current members of the cluster, including this node.
std::vector<node_id> current_members(const node_parts& of);

/// Returns the member that can have the session `name`, because a session
/// number contains the id of its node. Returns this node for any other name.
node_id node_of_session(const node_parts& of, std::string_view name);

/// Returns the same command line for each of `nodes`.
node_lines same_line(const std::vector<node_id>& nodes,
                     const std::string& line);

} // namespace jindou::actors::inspection
