#pragma once

#include "actors/basics/http_client/http_request.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "configs/src/config_error.hpp"
#include "messages/chat/files/file_status.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace jindou::actors {
class service_host;
} // namespace jindou::actors

namespace jindou::app {

/// Returns the request to `alerts.webhook-url`, without a body. Its host is
/// empty if that option is empty.
/// Errors: the option that is invalid.
result<actors::outbound::http_request, configs::config_error>
alert_request_of(const option_values& x);

/// Adds the alert rules about differing options, the disk, `backup.command` and
/// `backup.url`.
void add_upkeep_alerts(actors::inspection::watch& to,
                       const option_values& chosen, const local_replicas& of,
                       std::shared_ptr<const backup_status> upkeep);

/// Adds the alert rules about uploads and about the deletion of files.
void add_file_alerts(actors::inspection::watch& to,
                     std::shared_ptr<const file_status> of);

/// Adds the alert rules about the background services.
void add_service_alerts(actors::inspection::watch& to,
                        actors::service_reports of);

/// Adds the alert rule about a part that hangs.
void add_hang_alerts(actors::inspection::watch& to, const local_replicas& of);

/// Returns the alerts for the webhook: those of the rules, and the problems of
/// the store that no rule reports. These have their names of `overview`.
std::vector<actors::inspection::alert>
alerts_to_post(const actors::inspection::watch& rules,
               const local_replicas& of);

/// Adds the service `alerts`. `active` returns the alerts to post.
void add_alert_sender(
  actors::service_host& to, const option_values& chosen, metrics_ptr stats,
  std::function<std::vector<actors::inspection::alert>()> active);

} // namespace jindou::app
