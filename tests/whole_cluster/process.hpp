#pragma once

#include "tests/whole_cluster/timeline.hpp"

#include <caf/fwd.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace jindou::whole {

/// How long an actor with mail waits for its turn.
struct scheduling {
  nanos usual = 100us;
  /// One turn in so many comes late, and far fewer only after an election
  /// would.
  std::uint64_t late_one_in = 100;
  bool stalls = false;
};

/// One life of a node: an actor system under CAF's test coordinator whose turns
/// and timers are events of the timeline. It is never wound up: as in a kill,
/// nothing of it runs any more, no destructor either.
class process {
public:
  process(timeline& time, const scheduling& turns);
  process(const process&) = delete;
  ~process();

  caf::actor_system& system();

  /// Runs `work` inside: now, at the end of a pause, or never.
  void run(const std::function<void()>& work);
  void after(nanos delay, std::function<void()> work);

  void pause(nanos time);

  void kill() {
    dead_ = true;
  }

  bool dead() const {
    return dead_;
  }

  /// The end of its last pause, which may be to come.
  nanos paused_until() const {
    return paused_until_;
  }

  /// Of its wall clock.
  nanos skew{};
  /// Runs behind everything that runs inside.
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
  /// For when an event is to look at the timers, by their clock.
  nanos alarm_ = never;
  bool paused_ = false;
  bool dead_ = false;
};

} // namespace jindou::whole
