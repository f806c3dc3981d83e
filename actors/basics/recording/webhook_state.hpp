#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors {

/// The events that a webhook has not yet delivered to the back end.
struct webhook_backlog {
  /// The number of waiting items: Raft log entries and reports held in memory.
  std::uint64_t waiting = 0;
  /// The age of the oldest waiting item.
  std::int64_t lag_ms = 0;
  /// The number of channels that wait behind a message that failed.
  std::uint64_t channels_held = 0;
  /// The lag without the items that concern only one user. It is empty for a
  /// webhook whose items all count, such as `msg.notify`.
  std::optional<std::int64_t> shared_lag_ms = {};

  /// Returns the lag that raises the alert.
  std::int64_t service_lag_ms() const {
    return std::min(lag_ms, shared_lag_ms.value_or(lag_ms));
  }
};

/// The delivery status of one webhook on this node.
struct webhook_state {
  std::string_view name;
  std::string origin;
  webhook_backlog backlog = {};
  std::uint64_t requests = 0;
  std::uint64_t failed = 0;
  std::string last_failure = {};
  /// The time of that failure, or 0. Units: ms since 1970.
  std::int64_t last_failure_ms = 0;
};

} // namespace jindou::actors
