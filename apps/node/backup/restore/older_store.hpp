#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Keeps a node from serving a store that is older than its backups, because
/// its next history would hide the newer one. It changes nothing, and waits
/// only some seconds for a source.
/// Errors: the node must not start. The text has the commands.
result<void, start_error> check_store_age(const option_values& x,
                                          const std::string& config_file);

} // namespace jindou::app
