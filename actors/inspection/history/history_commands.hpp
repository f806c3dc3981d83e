#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/shell_command.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

/// Adds the `overview` command. The command `health` must already exist.
void add_overview_command(registry& to, const node_parts& of);

/// Adds the `chart` command.
void add_chart_command(registry& to, const node_parts& of);

/// Adds the `recent` command.
void add_recent_command(registry& to, const node_parts& of);

/// Adds the `backups` command.
void add_backups_command(registry& to, const node_parts& of);

/// Builds the response of `overview` from the responses to `health`.
/// `newcomers` are the added members that vote in no Raft group yet.
table overview_of(const std::vector<node_answer>& all,
                  const std::vector<node_id>& newcomers = {});

/// Adds what this node knows itself to the response of `overview`: the address
/// and last contact of silent members, member changes and a rolling upgrade.
void add_cluster_state(table& to, const raft_snapshot& cluster,
                       std::int64_t wall_ms);

/// Builds the response of `chart` for the series `names`.
/// Shape: each response has one fact per series. It holds the values for the
/// intervals of `grid`, separated by commas.
table merged_chart(const std::vector<node_answer>& all,
                   const std::vector<std::string>& names, const time_grid& grid,
                   std::int64_t wall_ms);

} // namespace jindou::actors::inspection
