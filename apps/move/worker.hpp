#pragma once

#include "apps/move/api_client.hpp"
#include "apps/move/work_folder.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace jindou::moving {

/// The command-line options. `jindou-move --help` describes each of them.
struct move_options {
  api_access from;
  api_access to;
  std::string from_file;
  bool only_checks = false;
  std::string file_hosts;
  std::string file_networks;
  std::map<std::uint64_t, std::string> from_nodes;
  std::string work_dir = "jindou-move-files";
  bool skip_unstorable = false;
  bool any_version = false;
  bool last_run = false;
  bool messages_only = false;
  unsigned connections = 8;
  unsigned recents = 20;
  unsigned patience_s = 60;
};

/// The state of one worker thread. It has one HTTP client for v2 (`old`) and
/// one for jindou (`node`).
struct worker {
  worker(const move_options& chosen, report& to, work_folder& folder)
      : options(chosen),
        log(to),
        files(folder),
        old(chosen.from, std::chrono::seconds{chosen.patience_s}, to),
        node(chosen.to, std::chrono::seconds{chosen.patience_s}, to) {
    // nop
  }

  /// True if the request succeeded. Otherwise adds an error about `what` to the
  /// report and returns false.
  bool got(const answer& x, const std::string& what);

  /// Runs `job` for each index from 0 to `count` - 1 on `options.connections`
  /// threads, and prints the progress to standard error. It returns early if
  /// the run is stopped.
  void in_parallel(const char* title, std::size_t count,
                   const std::function<void(worker&, std::size_t)>& job);

  /// Like `in_parallel`, but `job` gets the first index and the size of a
  /// range.
  void
  in_batches(const char* title, std::size_t count,
             const std::function<void(worker&, std::size_t, std::size_t)>& job);

  const move_options& options;
  report& log;
  work_folder& files;
  api_client old;
  api_client node;
};

} // namespace jindou::moving
