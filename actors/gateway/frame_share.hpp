#pragma once

#include "actors/rate_limit.hpp"
#include "messages/options.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::actors {

/// Limits the frames of one connection under `moderation.on`. A rejected SEND
/// costs time too, so a client that ignores its limits must be closed. Pure.
class frame_share {
public:
  /// The frames that a connection may send beyond the user's limit of SENDs.
  static constexpr rate spare{10, 500};

  /// Counts `frames` of `bytes` together. Returns false if they are too many.
  bool admits(const option_values& config, std::size_t frames,
              std::size_t bytes, std::int64_t now_ms) {
    const rate sends{config.rates.user_per_second, config.rates.user_burst};
    if (!config.moderation.on || !sends.limited())
      return true;
    // Encryption and base64 make an allowed payload less than twice as large.
    if (const auto most = config.moderation.payload_bytes_max; most != 0)
      frames += bytes / (2 * most + overhead_bytes);
    const rate limit{sends.per_second + spare.per_second,
                     sends.depth() + spare.burst};
    return frames_.take(limit, frames, now_ms) == frames;
  }

private:
  static constexpr std::size_t overhead_bytes = 8 << 10;

  token_bucket frames_;
};

} // namespace jindou::actors
