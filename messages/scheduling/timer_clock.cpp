#include "messages/scheduling/timer_clock.hpp"

#include <utility>

namespace jindou::scheduling {

void timer_clock::set_ordinary_timeout(time_point due,
                                       caf::abstract_actor* self,
                                       caf::atom_value type, std::uint64_t id) {
  std::unique_lock guard{mutex_};
  simple_actor_clock::set_ordinary_timeout(due, self, type, id);
  wake_for(due, std::move(guard));
}

void timer_clock::set_multi_timeout(time_point due, caf::abstract_actor* self,
                                    caf::atom_value type, std::uint64_t id) {
  std::unique_lock guard{mutex_};
  simple_actor_clock::set_multi_timeout(due, self, type, id);
  wake_for(due, std::move(guard));
}

void timer_clock::set_request_timeout(time_point due, caf::abstract_actor* self,
                                      caf::message_id id) {
  std::unique_lock guard{mutex_};
  simple_actor_clock::set_request_timeout(due, self, id);
  wake_for(due, std::move(guard));
}

void timer_clock::schedule_message(time_point due,
                                   caf::strong_actor_ptr receiver,
                                   caf::mailbox_element_ptr content) {
  std::unique_lock guard{mutex_};
  simple_actor_clock::schedule_message(due, std::move(receiver),
                                       std::move(content));
  wake_for(due, std::move(guard));
}

void timer_clock::schedule_message(time_point due, caf::group target,
                                   caf::strong_actor_ptr sender,
                                   caf::message content) {
  std::unique_lock guard{mutex_};
  simple_actor_clock::schedule_message(due, std::move(target),
                                       std::move(sender), std::move(content));
  wake_for(due, std::move(guard));
}

void timer_clock::cancel_ordinary_timeout(caf::abstract_actor* self,
                                          caf::atom_value type) {
  const std::lock_guard guard{mutex_};
  simple_actor_clock::cancel_ordinary_timeout(self, type);
}

void timer_clock::cancel_request_timeout(caf::abstract_actor* self,
                                         caf::message_id id) {
  const std::lock_guard guard{mutex_};
  simple_actor_clock::cancel_request_timeout(self, id);
}

void timer_clock::cancel_timeouts(caf::abstract_actor* self) {
  const std::lock_guard guard{mutex_};
  simple_actor_clock::cancel_timeouts(self);
}

void timer_clock::cancel_all() {
  // A timer can hold the last reference to an actor, and an actor that ends
  // calls the clock. So the timers are destroyed after the lock is released.
  schedule_map dropped;
  const std::lock_guard guard{mutex_};
  dropped.swap(schedule_);
  actor_lookup_.clear();
}

void timer_clock::wake_for(time_point due, std::unique_lock<std::mutex> guard) {
  if (stopped_) {
    // A detached actor can outlive the thread of the clock. Its timer would
    // keep it alive, and the actor system would wait for it forever.
    guard.unlock();
    cancel_all();
    return;
  }
  if (due >= wakes_at_)
    return;
  wakes_at_ = time_point::min();
  guard.unlock();
  wake_up_.post();
}

/// This thread has no local queue, and so runs no actor. One that hangs here
/// would stop all deadlines and all alerts.
void timer_clock::run() {
  while (!stopped_)
    if (!deliver_one())
      sleep();
  cancel_all();
}

void timer_clock::stop() {
  stopped_ = true;
  wake_up_.post();
}

/// Returns false if no timer is due.
bool timer_clock::deliver_one() {
  std::unique_lock guard{mutex_};
  wakes_at_ = time_point::min();
  if (schedule_.empty() || schedule_.begin()->first > now())
    return false;
  const auto timer = std::move(schedule_.extract(schedule_.begin()).mapped());
  if (timer->backlink != actor_lookup_.end())
    actor_lookup_.erase(timer->backlink);
  guard.unlock();
  ship(*timer);
  return true;
}

void timer_clock::sleep() {
  std::unique_lock guard{mutex_};
  const auto until
    = schedule_.empty() ? time_point::max() : schedule_.begin()->first;
  wakes_at_ = until;
  guard.unlock();
  wake_up_.wait_until(until);
}

} // namespace jindou::scheduling
