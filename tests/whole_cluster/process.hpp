#pragma once

#include "tests/whole_cluster/timeline.hpp"

#include <caf/fwd.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

namespace jindou::whole {

/// Controls how long an actor with pending messages waits for its scheduler
/// run.
struct scheduling {
  nanos usual = 100us;
  /// One in this many scheduler runs is late by up to 20 ms. If `stalls` is
  /// true, one in 10,000 is late by up to 2.5 s, which is enough to cause an
  /// election.
  std::uint64_t late_one_in = 100;
  bool stalls = false;
};

/// The simulated process of one run of a node. It is an actor system under
/// CAF's test coordinator, whose scheduler runs and timers are events of the
/// timeline. It is never shut down. As after `kill -9`, none of its code runs
/// any more, not even destructors.
class process {
public:
  process(timeline& time, const scheduling& turns, std::size_t appliers);
  process(const process&) = delete;
  ~process();

  caf::actor_system& system();

  /// Runs `work` inside this process. If the process is paused, `work` runs
  /// when the pause ends. If the process is dead, it never runs.
  void run(const std::function<void()>& work);
  void after(nanos delay, std::function<void()> work);

  void pause(nanos time);

  void kill() {
    dead_ = true;
  }

  bool dead() const {
    return dead_;
  }

  /// Returns the time at which the latest pause ends. It may be in the future.
  nanos paused_until() const {
    return paused_until_;
  }

  /// The error of this process's wall clock.
  nanos skew{};
  /// Called after each piece of work that runs inside this process.
  std::function<void()> after_each = [] {};

private:
  struct actors;

  void schedule();
  nanos wait_for_turn();

  timeline& time_;
  const scheduling& turns_;
  std::unique_ptr<actors> actors_;
  std::vector<std::function<void()>> backlog_;
  nanos paused_until_{};
  /// The time at which the simulation next checks the actors' timers, measured
  /// on the actors' clock.
  nanos alarm_ = never;
  bool paused_ = false;
  bool dead_ = false;
};

} // namespace jindou::whole
