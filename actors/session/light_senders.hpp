#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace jindou::actors {

/// The times at which a low-rate sender last sent a message, on this node and
/// on other nodes. High-rate senders are slowed down for a low-rate sender on
/// any node, because all nodes write to the same logs.
/// Units: milliseconds of the steady clock.
struct light_senders {
  static constexpr std::int64_t never = INT64_MIN / 2;

  std::atomic<std::int64_t> here_ms{never};
  std::atomic<std::int64_t> elsewhere_ms{never};

  std::int64_t last_ms() const {
    return std::max(here_ms.load(), elsewhere_ms.load());
  }
};

} // namespace jindou::actors
