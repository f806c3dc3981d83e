#pragma once

#include "cluster/host_port.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/metrics/metrics.hpp"

#include <memory>
#include <vector>

namespace jindou::app {

/// Registers the Raft metrics that are totals over all groups. A single node
/// has them too.
void add_raft_gauges(metrics& to,
                     const std::shared_ptr<cluster::host_port>& host);

/// Registers the metrics that only a cluster member has. There are metrics for
/// each Raft group, for each other member, and for each stream (lane) of the
/// connection to a member.
void add_member_gauges(
  metrics& to, const std::shared_ptr<cluster::host_port>& host,
  const std::shared_ptr<cluster::link::transport_port>& peer_transport,
  const std::vector<node_id>& others);

} // namespace jindou::app
