#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/shell_command.hpp"

#include <functional>
#include <string>
#include <vector>

/// The option `--node`, which selects the members that run a command.
namespace jindou::actors::inspection {

inline constexpr option node_option{
  "node", option::type::text, 1, 10,
  "Run on the cluster member with this id, or on all members with `all`"};

/// Returns the members that `--node` selects, or all without that option.
/// Errors: the list is empty if the option names no member.
std::vector<node_id> selected_nodes(const node_parts& of, const request& asked);

/// Returns the command line for `asked`, without `--node`.
std::string relayed_line(const request& asked);

/// Runs the read-only request `part` on the members that it selects, and
/// responds with the result of `merge`. If only this node is selected, it calls
/// `here` at once, with `request::relayed` set.
void gather(const node_parts& of, request part,
            const decltype(shell_command::run)& here,
            std::function<table(std::vector<node_answer>)> merge,
            const reply_ptr<table>& answer);

/// Adds `--node` to a command that runs on the connected node by default. If
/// `facts_as_row` is true, `--node all` returns one row per node.
void allow_other_nodes(shell_command& x, const node_parts& of,
                       bool facts_as_row);

} // namespace jindou::actors::inspection
