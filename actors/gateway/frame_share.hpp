#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/options.hpp"
#include "messages/rate_limits.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// Tells the RECVACKs that one connection owes from those that it invents.
/// Pure.
class due_acks {
public:
  /// Counts `acks` RECVACKs of a connection that has got `frames_out` frames so
  /// far. Returns how many of them can be a response, if the client
  /// acknowledges each frame up to twice.
  std::size_t count(std::size_t acks, std::uint64_t frames_out) {
    const auto due = std::min<std::uint64_t>(acks, (2 * frames_out) - acks_);
    acks_ += due;
    return due;
  }

private:
  std::uint64_t acks_ = 0;
};

/// The frames of one read.
struct read_frames {
  std::size_t frames = 0;
  std::size_t bytes = 0;
  /// So many of the frames are RECVACKs that the connection owes.
  std::size_t due = 0;
};

/// Limits the input of each user under `moderation.on`. A rejected SEND costs
/// time too, so a client that ignores its limits must be closed. The limit is
/// for all connections of a user together, so a new one brings no new burst.
/// Any thread.
class frame_shares {
public:
  /// Returns false if `x` exceeds the limit. Due RECVACKs do not count, so that
  /// the messages of others cannot close a connection.
  bool admits(const option_values& config, std::string_view uid,
              const read_frames& x, std::int64_t now_ms) {
    const rate sends{config.rates.user_per_second, config.rates.user_burst};
    if (!config.moderation.on || !sends.limited() || is_exempt(config, uid))
      return true;
    const rate limit{rate_limits::user_frames.amount(sends.per_second),
                     rate_limits::user_frames.burst(sends.depth())};
    const auto frames = x.frames - x.due;
    if (frames != 0 && frames_.take(limit, uid, frames, now_ms) != frames)
      return false;
    const rate size{block_limit.amount(sends.per_second),
                    block_limit.burst(sends.depth())};
    const auto bytes = x.bytes - std::min(x.bytes, x.due * ack_bytes_max);
    const auto blocks = bytes / block_bytes;
    return blocks == 0 || blocks_.take(size, uid, blocks, now_ms) == blocks;
  }

private:
  /// This is enough for a RECVACK in JSON-RPC.
  static constexpr std::size_t ack_bytes_max = 256;

  /// The bytes are counted in blocks, so that a high limit fits into a `rate`.
  static constexpr std::uint32_t block_bytes = 4 << 10;
  static constexpr rate_limits::derived_limit block_limit{
    rate_limits::user_frame_bytes.amount.in_units_of(block_bytes),
    rate_limits::user_frame_bytes.burst.in_units_of(block_bytes)};

  static constexpr std::size_t users_max = 200'000;

  rate_table frames_{users_max};
  rate_table blocks_{users_max};
};

} // namespace jindou::actors
