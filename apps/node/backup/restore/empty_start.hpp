#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <functional>
#include <string>

namespace jindou::app {

/// Keeps a node with an empty store from taking the place of the service whose
/// data is in its backups. A single node blocks here while it cannot list them.
/// A member goes on, because it may only have to join its cluster.
///
/// Returns the value for `member_options::may_bootstrap`.
/// Errors: a single node must not start. The text has the commands.
result<std::function<bool()>, start_error>
check_empty_start(const shared_options& config, const std::string& config_file);

} // namespace jindou::app
