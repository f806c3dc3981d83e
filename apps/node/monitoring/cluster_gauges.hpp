#pragma once

#include "cluster/host_port.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/metrics/metrics.hpp"

#include <memory>
#include <vector>

namespace jindou::app {

/// Sums over all groups; a node alone has them, too.
void add_raft_gauges(metrics& to,
                     const std::shared_ptr<cluster::host_port>& host);

/// By group, by other member and by lane.
void add_member_gauges(
  metrics& to, const std::shared_ptr<cluster::host_port>& host,
  const std::shared_ptr<cluster::link::transport_port>& peer_transport,
  const std::vector<node_id>& others);

} // namespace jindou::app
