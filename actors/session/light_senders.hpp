#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace jindou::actors {

/// When somebody last sent who does so now and then. Floods give way to such
/// senders on any node, since all write to the same logs.
/// Units: steady clock.
struct light_senders {
  static constexpr std::int64_t never = INT64_MIN / 2;

  std::atomic<std::int64_t> here_ms{never};
  std::atomic<std::int64_t> elsewhere_ms{never};

  std::int64_t last_ms() const {
    return std::max(here_ms.load(), elsewhere_ms.load());
  }
};

} // namespace jindou::actors
