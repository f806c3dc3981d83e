#pragma once

#include "messages/peers/peer.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace jindou::cluster::link {

/// A number of bytes for each lane.
using lane_bytes = std::array<std::uint64_t, peer::lane_count>;

/// Links count ticks, not time: a process that was paused blames nobody.
constexpr std::chrono::milliseconds tick_interval{250};

/// The same on all nodes; only tests choose others.
struct bounds {
  /// What a node may have sent that the other has not worked off; a record that
  /// begins within it goes whole. 1 MiB carries 110 MB/s, and more only delays
  /// beats. Control waits for nothing: beyond its window the link ends.
  lane_bytes window{16 << 20, 1 << 20, 1 << 20, 256 << 10};
  /// Of the records of one frame; a longer record is split.
  std::size_t frame_bytes_max = 256 << 10;
  std::size_t record_bytes_max = 4 << 20;
  /// What may wait for credit in one lane: all proposals of a node, and the
  /// appends of all its groups, can be on their way when the lane closes.
  std::size_t queue_bytes_max = 96 << 20;
  /// A lane of which nothing is worked off for so long closes.
  std::uint32_t stall_ticks = 8;
  /// A link ends that has brought nothing for so long.
  std::uint32_t silence_ticks = 12;
};

} // namespace jindou::cluster::link
