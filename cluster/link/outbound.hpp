#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/peers/peer_status.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <vector>

namespace jindou::cluster::link {

/// The sending side of the connection to one node. It passes records on while
/// the peer's flow control limit allows, and queues the others. Each lane
/// (stream within the connection) has its own limit and queue.
class outbound {
public:
  explicit outbound(const bounds& limits) : bounds_(limits) {
    // nop
  }

  /// Makes a record ready for sending, or queues it if flow control blocks it.
  /// Returns false if the record is too large or the queue is full. The
  /// connection must then be closed, because it must not lose a record.
  bool send(piece x);

  /// Applies the flow control limits received from the peer. Queued records
  /// that now fit within the limits become ready for sending.
  void allow(const lane_bytes& limits);

  void tick();

  /// Returns the records that may be sent now. The caller clears the vector.
  std::vector<piece>& ready() {
    return ready_;
  }

  /// Returns for each lane (stream within the connection) whether more data
  /// should be sent. That is the case if the flow control limit is not reached
  /// and the peer has not stopped processing the lane.
  std::array<bool, peer::lane_count> open() const;

  void describe(peer::link_status& to) const;

private:
  struct lane {
    std::uint64_t limit = 0, sent = 0, queued = 0;
    /// The number of ticks in which the peer had unprocessed bytes from this
    /// stream and processed none of them. It is used to detect a stalled peer.
    std::uint32_t idle_ticks = 0;
    std::deque<piece> queue;
  };

  bounds bounds_;
  std::array<lane, peer::lane_count> lanes_;
  std::vector<piece> ready_;
};

} // namespace jindou::cluster::link
