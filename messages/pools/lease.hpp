#pragma once

#include "messages/pools/activity.hpp"
#include "messages/pools/hold_state.hpp"
#include "messages/pools/queue_state.hpp"

#include <atomic>
#include <cstdint>

namespace jindou {

/// Everything that any thread may know of an actor without sending it a
/// message. It has nothing to do with the read lease of a Raft group.
class lease : public activity, public queue_state, public hold_state {
public:
  /// Nothing is known of what it stands for: it need not stay for its idle
  /// time.
  std::atomic<bool> passing{false};
  /// Of a channel: names the lists that it has, or that are on their way to it.
  /// 0: none.
  std::atomic<std::uint32_t> lists_mark{0};
  /// Of a channel: odd while it has collected messages that no pusher has yet.
  /// Their events have left the queue by then.
  std::atomic<std::uint32_t> gathering{0};
};

} // namespace jindou
