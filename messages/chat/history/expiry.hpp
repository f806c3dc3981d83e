#pragma once

#include "messages/pools/views.hpp"

#include <cstdint>

namespace jindou {

/// Says which messages a read leaves out because their lifetime has ended.
struct expiry {
  /// Units: ms since 1970.
  std::uint64_t now = 0;
  /// The option `retention.expire-on`.
  bool all_expire = false;

  bool has_ended(const stored_message& x) const {
    const auto end = x.body.end_of_life(x.time, all_expire);
    return end != 0 && end <= now;
  }
};

} // namespace jindou
