#include "apps/node/users/erasure_options.hpp"

namespace jindou::app {

std::vector<node_id> data_holders(const cluster::host_port* cluster,
                                  node_id own_id) {
  std::vector<node_id> res;
  if (const auto status = cluster != nullptr ? cluster->snapshot() : nullptr)
    for (const auto& x : status->members)
      if (x.listed.node() != own_id && x.listed.state != member_state::awaited
          && x.listed.state != member_state::lost)
        res.push_back(x.listed.node());
  res.push_back(own_id);
  return res;
}

} // namespace jindou::app
