#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/peers/peer_status.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <vector>

namespace jindou::cluster::link {

/// The sending half of one link: lets records go as far as credit reaches.
class outbound {
public:
  explicit outbound(const bounds& limits) : bounds_(limits) {
    // nop
  }

  /// False: it is beyond a bound, and the link cannot keep its promise.
  bool send(piece x);

  /// Hears how far the other side lets each lane go.
  void allow(const lane_bytes& limits);

  void tick();

  /// What may leave now; the caller empties it.
  std::vector<piece>& ready() {
    return ready_;
  }

  /// Which lanes have credit and are not stalled.
  std::array<bool, peer::lane_count> open() const;

  void describe(peer::link_status& to) const;

private:
  struct lane {
    std::uint64_t limit = 0, sent = 0, queued = 0;
    /// Since something of what is under way was worked off.
    std::uint32_t idle_ticks = 0;
    std::deque<piece> queue;
  };

  bounds bounds_;
  std::array<lane, peer::lane_count> lanes_;
  std::vector<piece> ready_;
};

} // namespace jindou::cluster::link
