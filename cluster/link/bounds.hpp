#pragma once

#include "messages/peers/peer.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace jindou::cluster::link {

/// One byte count for each lane. A lane is an ordered stream of records within
/// the connection between two nodes, with its own flow control.
using lane_bytes = std::array<std::uint64_t, peer::lane_count>;

/// The time between two ticks. Links measure timeouts in ticks instead of clock
/// time, so a process that was paused does not conclude that its peers have
/// failed.
constexpr std::chrono::milliseconds tick_interval{250};

/// The size limits and timeouts of a link. They are the same on all nodes. Only
/// tests use other values.
struct bounds {
  /// The flow control window of each lane (stream within a connection): how
  /// many bytes a node may send before the peer has processed them. A record
  /// that starts inside the window is sent completely. A window of 1 MiB
  /// sustains 110 MB/s, and a larger one would only delay heartbeats. The first
  /// lane carries control messages and never waits. If it exceeds its window,
  /// the link is closed.
  lane_bytes window{16 << 20, 1 << 20, 1 << 20, 256 << 10};
  /// The maximum total size of the records in one frame. A longer record is
  /// split across frames.
  std::size_t frame_bytes_max = 256 << 10;
  std::size_t record_bytes_max = 4 << 20;
  /// The maximum number of bytes that may be queued in one lane (stream within
  /// a connection) while flow control blocks it. The limit is large because
  /// senders learn of the block late. By then, all proposals of the node and
  /// the appends of all its Raft groups can be on their way to the transport.
  std::size_t queue_bytes_max = 96 << 20;
  /// If the peer processes none of the bytes on a lane (a stream within a
  /// connection) for this many ticks, the transport asks its senders to pause.
  std::uint32_t stall_ticks = 8;
  /// A connection is closed if nothing arrives on it for this many ticks.
  std::uint32_t silence_ticks = 12;
  /// A new process of a peer replaces the link to its predecessor if that link
  /// has been silent for this many ticks, which is two heartbeats.
  std::uint32_t takeover_ticks = 4;
};

} // namespace jindou::cluster::link
