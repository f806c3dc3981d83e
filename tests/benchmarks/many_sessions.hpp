#pragma once

#include "apps/bench/results/figure.hpp"

#include <string>

namespace jindou::bench {

struct many_sessions_options {
  /// On each of the three nodes.
  unsigned sessions = 333'000;
  /// The default limits are those of a server with this much memory.
  unsigned memory_gb = 64;
};

/// Logs in users on three nodes in this process, lets the links between the
/// nodes return, and logs the users out. Each node has its real connection
/// limit, user pool, sweeper, session table and presence. There are no sockets,
/// no log and no store.
/// Errors: says in `fault` why there is no figure.
report run_many_sessions(const many_sessions_options& options,
                         std::string& fault);

} // namespace jindou::bench
