#pragma once

#include "actors/services/supervision/service_host.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

namespace jindou::app {

/// Registers the gauges of each background service that this node runs.
void add_service_gauges(metrics& to, const option_values& chosen,
                        const actors::service_reports& reports);

} // namespace jindou::app
