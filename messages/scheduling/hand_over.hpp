#pragma once

#include <memory>

/// What code that runs inside an actor can tell the scheduler.
namespace jindou::scheduling {

/// Work for another thread that the current thread can also do itself, once it
/// has run all its actors. Exactly one of the functions is called after each
/// successful `defer`, or once for several of them.
class follow_up {
public:
  virtual ~follow_up() = default;

  /// Does the work. The caller holds no lock and is inside no actor.
  virtual void run_here() = 0;

  /// Wakes the other thread. Any thread may call this at any point.
  virtual void hand_over() = 0;
};

/// Postpones `x` until this thread has run its actors. Returns false if the
/// thread has no local queue, or is too busy.
bool defer(std::shared_ptr<follow_up> x);

/// Gives the actors that this thread has made ready, and its follow-ups, to
/// other threads. Call it before blocking, and after sending a message that
/// takes long to handle.
void hand_over_ready_actors();

} // namespace jindou::scheduling
