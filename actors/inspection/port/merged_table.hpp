#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/ids.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

struct node_answer {
  node_id node = 0;
  table said;
  /// True if the node is not linked or did not respond in time.
  bool silent = false;
};

/// Adds the id of `node` to a response, as a fact and as the first column.
void add_node(table& to, node_id node);

/// Returns the error message of a failed response.
std::string reason_in(const table& x);

/// These two return "" if the fact or the column does not exist.
std::string fact_in(const table& x, std::string_view name);
std::string cell_in(const table& x, const std::vector<std::string>& row,
                    std::string_view name);

/// True if the node gave no result, for whatever reason.
bool has_failed(const node_answer& x);

/// Returns the ids of the nodes that match, separated by commas.
std::string ids_where(const std::vector<node_answer>& all,
                      bool (*matches)(const node_answer&));

/// Adds the fact "silent" with the ids of the nodes that gave no result, if
/// there are any.
void add_silent_fact(table& to, const std::vector<node_answer>& all);

/// Like `add_silent_fact`, and adds a note with the reason for each such node.
void add_silent_nodes(table& to, const std::vector<node_answer>& all);

/// Returns the response for the case that no node gave a result.
table failure_of(const std::vector<node_answer>& all);

/// Lists the rows of all nodes, each with its node, and adds up the facts that
/// are numbers. The facts of a node become a row if it has no columns, or if
/// `facts_as_row` is true.
table merged_nodes(std::vector<node_answer> all, bool facts_as_row);

/// Merges the responses of several nodes to the request `asked` into one table.
/// The rows are sorted in the order of the command. One extra row follows for
/// each node that failed or did not respond. The first good response supplies
/// the facts and the notes. Shape: `all` is not empty, and the first column of
/// each table is "node".
table merged(std::vector<node_answer> all, request asked);

} // namespace jindou::actors::inspection
