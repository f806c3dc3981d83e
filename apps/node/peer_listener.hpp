#pragma once

#include "configs/address.hpp"
#include "messages/options.hpp"
#include "messages/peer_address.hpp"

#include <algorithm>

namespace jindou::app {

/// Where a member listens for the others. Shape: the options are validated.
inline peer::address peer_listener(const option_values& x) {
  if (auto given = configs::parse_address(x.cluster.listen_addr))
    return {x.node.id, given->ip, given->port};
  auto all = *peer::parse_members(x.cluster.members);
  return *std::ranges::find(all, x.node.id, &peer::address::node);
}

} // namespace jindou::app
