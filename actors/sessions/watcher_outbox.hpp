#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/pools/session.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::actors {

/// The frames of watched chats that wait for one connection. It is never full.
/// If the client falls behind, it keeps only the newest block, after a notice
/// for each chat that has lost one. Pure, and guarded by its session.
class watcher_outbox {
public:
  /// A client has fallen behind if its socket is full and a block has waited
  /// this long. That outlasts a phone's change of the radio cell.
  static constexpr std::int64_t lag_ms_max = 5'000;

  struct outcome {
    /// The I/O thread must be woken.
    bool wakes = false;
    bool has_skipped = false;
  };

  /// Adds a block. More than `weight_max` waits only if that is one block.
  outcome push(const watched_frames& x, std::size_t weight_max);

  /// Notes that the socket is full. The I/O thread calls `take` when it is not.
  void hold() {
    is_held_ = true;
  }

  /// Moves all blocks to the end of `to`.
  void take(std::vector<shared_bytes>& to);

  /// Returns the weight of the waiting blocks, as `outbox` counts it.
  std::size_t weight() const {
    return weight_;
  }

private:
  void keep(watched_frames x);
  void skip(std::int64_t now_ms);

  std::vector<watched_frames> waiting_;
  std::size_t weight_ = 0;
  bool is_held_ = false;
};

} // namespace jindou::actors
