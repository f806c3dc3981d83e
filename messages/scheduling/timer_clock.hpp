#pragma once

#include "messages/scheduling/semaphore.hpp"

#include <caf/detail/simple_actor_clock.hpp>

#include <atomic>
#include <cstdint>
#include <mutex>

namespace jindou::scheduling {

/// Delivers the delayed messages and timeouts of CAF. Thread-safe. CAF's own
/// clock wakes its thread whenever a timer is set or cancelled. This one wakes
/// it only for a timer that is due before all others.
class timer_clock : public caf::detail::simple_actor_clock {
public:
  void set_ordinary_timeout(time_point due, caf::abstract_actor* self,
                            caf::atom_value type, std::uint64_t id) override;
  void set_multi_timeout(time_point due, caf::abstract_actor* self,
                         caf::atom_value type, std::uint64_t id) override;
  void set_request_timeout(time_point due, caf::abstract_actor* self,
                           caf::message_id id) override;
  void schedule_message(time_point due, caf::strong_actor_ptr receiver,
                        caf::mailbox_element_ptr content) override;
  void schedule_message(time_point due, caf::group target,
                        caf::strong_actor_ptr sender,
                        caf::message content) override;

  void cancel_ordinary_timeout(caf::abstract_actor* self,
                               caf::atom_value type) override;
  void cancel_request_timeout(caf::abstract_actor* self,
                              caf::message_id id) override;
  void cancel_timeouts(caf::abstract_actor* self) override;
  void cancel_all() override;

  /// Delivers the timers until `stop`, and then drops the remaining ones. A
  /// timer that is set after `stop` is dropped at once.
  void run();
  void stop();

private:
  void wake_for(time_point due, std::unique_lock<std::mutex> guard);
  bool deliver_one();
  void sleep();

  std::mutex mutex_;
  /// The time at which the thread wakes by itself. It is the minimum while the
  /// thread is awake.
  time_point wakes_at_ = time_point::min();
  semaphore wake_up_;
  std::atomic<bool> stopped_{false};
};

} // namespace jindou::scheduling
