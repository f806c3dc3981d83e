#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/ids.hpp"

#include <string>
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

/// Merges the responses of several nodes to the request `asked` into one table.
/// The rows are sorted in the order of the command. One extra row follows for
/// each node that failed or did not respond.
/// Shape: `all` is not empty, and the first column of each table is "node".
table merged(std::vector<node_answer> all, request asked);

} // namespace jindou::actors::inspection
