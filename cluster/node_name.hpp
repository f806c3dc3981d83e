#pragma once

#include "messages/basics/ids.hpp"

#include <string>

namespace jindou::cluster {

/// Returns the name of a node for messages, such as "node 3".
inline std::string name_of(node_id node) {
  return "node " + std::to_string(node);
}

} // namespace jindou::cluster
