#pragma once

#include "messages/actors.hpp"

#include <caf/actor_system.hpp>

#include <atomic>
#include <cstdint>
#include <memory>

namespace jindou::app {

/// Tells whether the scheduler works: an actor of its own in the same queue as
/// users and channels. One caller.
class scheduler_probe {
public:
  explicit scheduler_probe(caf::actor_system& system);
  scheduler_probe(const scheduler_probe&) = delete;
  ~scheduler_probe();

  /// Says whether the tick of the last call was handled, and sends the next.
  bool answered();

private:
  std::shared_ptr<std::atomic<std::uint64_t>> handled_;
  std::uint64_t sent_ = 0;
  probe_actor actor_;
};

} // namespace jindou::app
