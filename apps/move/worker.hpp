#pragma once

#include "apps/move/api_client.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace jindou::moving {

/// What the command line says; `jindou-move --help` explains it.
struct move_options {
  api_access from;
  api_access to;
  std::map<std::uint64_t, std::string> from_nodes;
  bool last_run = false;
  bool messages_only = false;
  unsigned connections = 8;
  unsigned recents = 20;
  unsigned patience_s = 60;
};

/// One thread's ways to both sides.
struct worker {
  worker(const move_options& chosen, report& to)
      : options(chosen),
        log(to),
        old(chosen.from, std::chrono::seconds{chosen.patience_s}, to),
        node(chosen.to, std::chrono::seconds{chosen.patience_s}, to) {
    // nop
  }

  /// Says whether there is an answer; else `what` is a fault of the report.
  bool got(const answer& x, const std::string& what);

  /// Has `options.connections` workers do jobs 0 to `count` - 1 until the run
  /// is stopped, and tells on standard error how far they are.
  void in_parallel(const char* title, std::size_t count,
                   const std::function<void(worker&, std::size_t)>& job);

  const move_options& options;
  report& log;
  api_client old;
  api_client node;
};

} // namespace jindou::moving
