#pragma once

#include "messages/actors.hpp"

#include <caf/actor_system.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>

namespace jindou::app {

/// Tells whether the scheduler works: an actor of its own in the same queue as
/// users and channels. Any thread may call it.
class scheduler_probe {
public:
  explicit scheduler_probe(caf::actor_system& system);
  scheduler_probe(const scheduler_probe&) = delete;
  ~scheduler_probe();

  /// Says whether the tick of the last call was handled, and sends the next.
  bool answered();

  /// True if the last tick has been waiting for `limit` or longer. Sends the
  /// next tick if none is waiting.
  bool stalled(std::chrono::nanoseconds limit);

private:
  /// The time on the steady clock when the waiting tick was sent, or 0.
  std::shared_ptr<std::atomic<std::int64_t>> sent_ns_;
  probe_actor actor_;
};

} // namespace jindou::app
