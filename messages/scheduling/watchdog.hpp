#pragma once

#include "messages/scheduling/semaphore.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <vector>

namespace jindou::scheduling {

class local_queue;

/// Finds the threads that a slow handler occupies, and moves their work to
/// other threads (`local_queue::rescue`). Thread-safe.
class watchdog {
public:
  /// A slow handler delays other work for one to two ticks. A shorter tick
  /// would add noticeable wake-ups at 1,000 messages per second.
  static constexpr std::chrono::milliseconds tick{10};

  void watch(local_queue& x);
  void forget(local_queue& x);

  /// Tells the watchdog that a local queue has work. This costs a system call
  /// only if no queue had any for two ticks.
  void wake();

  /// Inspects the queues at each tick until `stop`. It sleeps while they are
  /// idle.
  void run();
  void stop();

  /// Inspects every queue once. Returns true if one of them is busy.
  bool inspect();

  /// The number of times that work was moved away from a thread.
  std::uint64_t rescues() const {
    return rescues_;
  }

private:
  enum class activity : std::uint8_t { asleep, none_since_tick, recent };

  std::mutex mutex_;
  std::vector<local_queue*> queues_;
  semaphore wake_up_;
  std::atomic<activity> activity_{activity::recent};
  std::atomic<bool> stopped_{false};
  std::atomic<std::uint64_t> rescues_{0};
};

} // namespace jindou::scheduling
