#pragma once

#include "actors/services/admin_actions/action_file.hpp"
#include "actors/services/supervision/service_host.hpp"

#include <memory>
#include <string>

namespace jindou::actors {

/// Loads the admin actions of a data directory, and adds the service
/// `admin-actions`, which saves them after each change.
std::shared_ptr<action_file> add_action_saver(service_host& to,
                                              std::string data_dir);

} // namespace jindou::actors
