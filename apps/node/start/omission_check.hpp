#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

class local_replicas;

/// Stores which options the next start must not omit.
void remember_options(const option_values& x, const local_replicas& in);

/// Rejects options that lack what the node needs to go on as before: a
/// remembered option of its last start, or the replacement for a plugin of v2.
/// It changes nothing, and leaves an unreadable store to the start.
result<void, configs::config_error> check_omissions(const configs::options& x);

} // namespace jindou::app
