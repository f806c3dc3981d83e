#pragma once

#include "messages/pools/activity.hpp"
#include "messages/pools/hold_state.hpp"
#include "messages/pools/queue_state.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>

namespace jindou {

/// What other threads need to know of a channel actor.
struct channel_marks {
  /// Names the lists that it has, or that are on their way to it. 0: none.
  std::atomic<std::uint32_t> lists_mark{0};
  /// Odd while it has collected messages that no pusher has yet. Their events
  /// have left the queue by then.
  std::atomic<std::uint32_t> gathering{0};
};

/// Everything that any thread may know of an actor without sending it a
/// message. It has nothing to do with the read lease of a Raft group.
///
/// The order of the parts matters. The reference counts and the queue state
/// fill the one cache line that a sender needs. A run needs the next one too.
class lease : public queue_state,
              public hold_state,
              public channel_marks,
              public activity {
public:
  /// A usual run uses only the first so many bytes.
  static constexpr std::size_t hot_bytes = 112;

  /// The number of caught exceptions.
  std::atomic<std::uint64_t> faults{0};
  /// Nothing is known of what it stands for: it need not stay for its idle
  /// time.
  std::atomic<bool> passing{false};
};

} // namespace jindou
