#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "messages/metrics/metrics.hpp"

namespace jindou::app {

/// Adds the alert and the gauges for an erasure that cannot finish.
void monitor_erasures(actors::inspection::watch& alerts, metrics& gauges,
                      const local_replicas& of);

} // namespace jindou::app
