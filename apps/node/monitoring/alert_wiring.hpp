#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "messages/files/file_status.hpp"

#include <memory>
#include <vector>

namespace jindou::app {

/// Adds the alert rules about the disk and about `backup.command`.
void add_upkeep_alerts(actors::inspection::watch& to,
                       const option_values& chosen, const local_replicas& of,
                       std::shared_ptr<const backup_scheduler> upkeep);

/// Adds the alert rules about uploads and about the deletion of files.
void add_file_alerts(actors::inspection::watch& to,
                     std::shared_ptr<const file_status> of);

/// Returns the alerts for the webhook: those of the rules, and the problems of
/// the store that no rule reports. These have their names of `overview`.
std::vector<actors::inspection::alert>
alerts_to_post(const actors::inspection::watch& rules,
               const local_replicas& of);

} // namespace jindou::app
