#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "cluster/host_port.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/metrics/metrics.hpp"

#include <memory>

namespace jindou::app {

/// Registers the Raft metrics that are totals over all groups. A single node
/// has them too.
void add_raft_gauges(metrics& to,
                     const std::shared_ptr<cluster::host_port>& host);

/// Registers the metrics that only a cluster member has. There are metrics for
/// each Raft group, for each other member, and for each stream (lane) of the
/// connection to a member. They follow the groups and members that exist at the
/// time of a scrape.
void add_member_gauges(
  metrics& to, const std::shared_ptr<cluster::host_port>& host,
  const std::shared_ptr<cluster::link::transport_port>& peer_transport,
  const std::shared_ptr<const actors::inspection::watch>& watch);

} // namespace jindou::app
