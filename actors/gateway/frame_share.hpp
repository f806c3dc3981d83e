#pragma once

#include "actors/rate_limit.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace jindou::actors {

/// Limits the input of one connection under `moderation.on`. A rejected SEND
/// costs time too, so a client that ignores its limits must be closed. Pure.
class frame_share {
public:
  /// The frames that a connection may send beyond the user's limit of SENDs.
  static constexpr rate spare{10, 500};

  /// Counts `acks` RECVACKs of a connection that has got `frames_out` frames so
  /// far. Returns how many of them cannot be a response, even if the client
  /// acknowledges each frame twice.
  std::size_t surplus_of(std::size_t acks, std::uint64_t frames_out) {
    const auto due = std::min<std::uint64_t>(acks, (2 * frames_out) - acks_);
    acks_ += due;
    return acks - due;
  }

  /// Counts `frames` other than due RECVACKs, and the `bytes` of their batch.
  /// Returns false if they are too many.
  bool admits(const option_values& config, std::size_t frames,
              std::size_t bytes, std::int64_t now_ms) {
    const rate sends{config.rates.user_per_second, config.rates.user_burst};
    if (!config.moderation.on || !sends.limited())
      return true;
    const rate limit{sends.per_second + spare.per_second,
                     sends.depth() + spare.burst};
    if (frames_.take(limit, frames, now_ms) != frames)
      return false;
    const auto most = config.moderation.payload_bytes_max;
    if (most == 0)
      return true;
    // Encryption and base64 make an allowed payload less than twice as large.
    const auto each
      = static_cast<std::uint32_t>(((2 * most) + other_bytes) / block_bytes);
    const rate size{each * sends.per_second,
                    (each * sends.depth()) + spare_blocks};
    const auto blocks = bytes / block_bytes;
    return blocks_.take(size, blocks, now_ms) == blocks;
  }

private:
  static constexpr std::size_t block_bytes = 4 << 10;

  /// For each SEND, a connection may also send so much in other frames.
  static constexpr std::size_t other_bytes = 64 << 10;

  /// A few frames of the maximum size get their SENDACK with the reason.
  static constexpr std::uint32_t spare_blocks = (4 << 20) / block_bytes;

  token_bucket frames_;
  token_bucket blocks_;
  std::uint64_t acks_ = 0;
};

} // namespace jindou::actors
