#pragma once

#include "configs/src/options.hpp"

namespace jindou::app {

/// Rejects options that lack what the node needs to go on as before: a
/// remembered option of its last start, or the replacement for a plugin of v2.
/// It changes nothing, and leaves an unreadable store to the start.
result<void, configs::config_error> check_omissions(const configs::options& x);

} // namespace jindou::app
