#pragma once

#include "actors/services/supervision/service_host.hpp"
#include "messages/metrics/metrics.hpp"

namespace jindou::app {

/// Registers the gauges of each background service.
void add_service_gauges(metrics& to, const actors::service_reports& reports);

} // namespace jindou::app
