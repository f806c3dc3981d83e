#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/peers/peer_status.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <vector>

namespace jindou::cluster::link {

/// The sending side of one link. It releases records while their lane has
/// credit and queues the others.
class outbound {
public:
  explicit outbound(const bounds& limits) : bounds_(limits) {
    // nop
  }

  /// Releases or queues a record. Returns false if the record is too large or
  /// the queue is full. The link must then be closed, because it may not lose a
  /// record.
  bool send(piece x);

  /// Applies the credit limits received from the peer, and releases the queued
  /// records that they allow.
  void allow(const lane_bytes& limits);

  void tick();

  /// Returns the records that may be sent now. The caller clears the vector.
  std::vector<piece>& ready() {
    return ready_;
  }

  /// Returns for each lane whether it has credit and is not stalled.
  std::array<bool, peer::lane_count> open() const;

  void describe(peer::link_status& to) const;

private:
  struct lane {
    std::uint64_t limit = 0, sent = 0, queued = 0;
    /// The number of ticks in which the lane had outstanding bytes and the peer
    /// processed none of them.
    std::uint32_t idle_ticks = 0;
    std::deque<piece> queue;
  };

  bounds bounds_;
  std::array<lane, peer::lane_count> lanes_;
  std::vector<piece> ready_;
};

} // namespace jindou::cluster::link
