#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Keeps a node with an empty store from taking the place of the service whose
/// data is in its backups. It blocks while it cannot list them.
///
/// Returns false if the node may join a cluster, but must not begin one.
/// Errors: a single node must not start. The text has the commands.
result<bool, start_error> check_empty_start(const option_values& x,
                                            const std::string& config_file);

} // namespace jindou::app
