#pragma once

#include "actors/services/supervision/service_host.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/start/start_error.hpp"
#include "apps/node/wiring/retention/age_clock.hpp"
#include "configs/src/config_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <memory>
#include <string>

namespace jindou::app {

/// Checks all options of the off-site copy that need no request.
result<void, configs::config_error> check_offsite(const option_values& x);

struct offsite_node {
  shared_options config;
  std::string config_file;
  std::string data_uuid;
  std::shared_ptr<backup_status> backups;
  std::shared_ptr<age_clock> clock;
};

/// Adds the service `offsite` if `backup.url` is set.
result<void, start_error> add_offsite(actors::service_host& to,
                                      const offsite_node& of);

} // namespace jindou::app
