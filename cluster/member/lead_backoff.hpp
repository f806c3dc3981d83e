#pragma once

#include <cstdint>

namespace jindou::cluster {

/// Decides how long one peer must be up before it gets leaderships back. The
/// wait is 1 s after the first loss of the peer, then 5 s, 25 s and 2 minutes.
/// One loss is forgotten for every 3 minutes that the peer is up.
class lead_backoff {
public:
  enum class peer_state : std::uint8_t {
    up,
    /// The link is up, but the peer is silent, is slow or reaches fewer members
    /// than this node. This counts as a loss only if it lasts.
    impaired,
    /// The link went down without notice.
    lost,
    /// The peer has announced that it stops, and no longer responds.
    stopped,
    /// This node reaches no peer, so the problem is probably its own.
    isolated,
  };

  /// Records the state of the peer. Call this once per tick (50 ms).
  void tick(peer_state now);

  /// Returns the length of the current wait.
  std::uint64_t wait_ticks() const;

  /// True if the peer has been up for the whole wait.
  bool elapsed() const {
    return up_ticks_ >= wait_ticks();
  }

private:
  std::uint64_t up_ticks_ = 0, impaired_ticks_ = 0;
  unsigned losses_ = 0;
  // True if the current outage has increased `losses_`.
  bool counted_ = false;
};

} // namespace jindou::cluster
