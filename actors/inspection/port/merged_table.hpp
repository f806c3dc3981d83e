#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/ids.hpp"

#include <vector>

namespace jindou::actors::inspection {

struct node_answer {
  node_id node = 0;
  table said;
};

/// Makes one table of those that the nodes have answered `asked` with: the rows
/// of all in the order of the command, then one for each node that gave none.
/// Shape: the first column of each is "node"; at least one answer.
table merged(std::vector<node_answer> all, request asked);

} // namespace jindou::actors::inspection
