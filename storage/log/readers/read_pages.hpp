#pragma once

#include "storage/sqlite/sqlite_cached_reads.hpp"
#include "storage/state/applier/query_progress.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <vector>

namespace jindou::storage {

/// A query of the applier that has not run yet, or must run again.
struct waiting_query {
  std::function<void()> run;
  /// When it first had to wait.
  std::chrono::steady_clock::time_point since;
  /// It runs before the queries that wait, because a SEND or a login needs it.
  bool urgent = false;
  /// It changes its request, so it must not fail for a missing page.
  bool changes_request = false;
  /// The applier itself waits for the pages that the query still lacks.
  bool waits_for_disk = false;
  /// The attempts that lacked pages, and their work beyond what finding these
  /// pages is worth.
  std::size_t rounds = 0;
  std::size_t lost_steps = 0;
  query_progress progress = {};
};

/// The applier sends this to a reader actor, which loads the pages into the
/// page cache of the system, and sends it back.
struct read_pages {
  std::vector<file_range> pages;
  waiting_query query;
  bool failed = false;
};

} // namespace jindou::storage
