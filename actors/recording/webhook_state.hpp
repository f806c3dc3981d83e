#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::actors {

/// What a webhook has not told yet.
struct webhook_backlog {
  /// Entries of the log, and reports in memory.
  std::uint64_t waiting = 0;
  /// The age of the oldest.
  std::int64_t lag_ms = 0;
};

/// How the back end does with one webhook of this node.
struct webhook_state {
  std::string_view name;
  std::string origin;
  webhook_backlog backlog = {};
  std::uint64_t requests = 0;
  std::uint64_t failed = 0;
  std::string last_failure = {};
};

} // namespace jindou::actors
