#pragma once

#include "storage/start/start_report.hpp"

#include <vector>

namespace jindou::storage {

/// The result of installing a snapshot.
struct installed_replica {
  /// The new replica, as a start would find it. It has no tail.
  replica_start start;
  /// The corrupt rows that the store no longer lists, because no replica uses
  /// them.
  std::vector<damaged_row> forgotten;
};

} // namespace jindou::storage
