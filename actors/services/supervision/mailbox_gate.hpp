#pragma once

#include "actors/basics/net/loop_gate.hpp"

#include <boost/asio/execution_context.hpp>
#include <caf/actor_addr.hpp>
#include <caf/fwd.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Runs coroutines in the handlers of a `service_actor`. A posted task becomes
/// a message, and a timer becomes a delayed message of the actor clock. Each
/// run of a service has its own gate, which owns the suspended coroutines.
class mailbox_gate final : public loop_gate {
public:
  mailbox_gate(caf::actor_system& system, caf::actor_addr owner,
               std::uint32_t run);

  void post(std::function<void()> f) override;
  clock::time_point now() const override;
  void post_after(std::chrono::nanoseconds delay,
                  std::function<void()> f) override;
  std::unique_ptr<loop_timer> make_timer(clock::time_point deadline) override;
  void start(waiting<void> task) override;

  // -- for the actor ----------------------------------------------------------

  /// Makes the timers ready that are due. Call it for each tick.
  void expire_timers();

  /// Resumes the coroutines that are ready, and asks for the next tick. Call it
  /// at the end of each handler. An exception of a coroutine leaves it.
  void run_ready();

  /// Destroys all suspended coroutines. Call it outside of them.
  void close();

private:
  class executor;
  class timer;

  /// The number keeps timers with the same time in the order of their starts.
  using timer_key = std::pair<clock::time_point, std::uint64_t>;

  timer_key add_timer(clock::time_point due, std::function<void()> f);
  void end_timer(timer_key key);
  void ask_for_tick();

  caf::actor_system& system_;
  const caf::actor_addr owner_;
  const std::uint32_t run_;
  /// Asio requires it of every executor. Nothing uses it.
  boost::asio::execution_context context_;
  std::deque<std::function<void()>> ready_;
  std::map<timer_key, std::function<void()>> timers_;
  std::uint64_t last_timer_ = 0;
  /// The times of the ticks that are on their way, the earliest last.
  std::vector<clock::time_point> ticks_;
  bool closed_ = false;
};

} // namespace jindou::actors
