#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <memory>

namespace jindou::app {

struct comparison_parts {
  shared_options config;
  std::shared_ptr<const backup_status> backups;
};

/// Adds the service `backup-comparison`, with its alert and its gauge. It finds
/// what a start could not read, and a second node that began later.
void watch_backups(actors::service_host& to, actors::inspection::watch& alerts,
                   metrics& stats, comparison_parts parts);

} // namespace jindou::app
