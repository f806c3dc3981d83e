#include "cluster/link/transport_port.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::cluster::link {

peer::sender transport_port::sender() {
  // The pointer is weak to avoid a cycle: the port owns the receivers, which
  // hold senders.
  return [weak = weak_from_this()](std::vector<peer::batch> batches) {
    if (auto self = weak.lock())
      self->post(std::move(batches));
  };
}

void transport_port::subscribe(peer::service service, peer::receiver receiver) {
  JINDOU_MUTANT_POINT("presence-dropped", {
    if (service == peer::service::presence)
      receiver.take = [](const peer::batch&) {};
  });
  std::lock_guard guard{mutex_};
  receivers_[static_cast<std::size_t>(service)] = std::move(receiver);
}

peer::transport_status transport_port::status() const {
  std::lock_guard guard{mutex_};
  return status_;
}

transport_port::receivers
transport_port::open(std::function<void()> wake,
                     std::function<bool()> send_here) {
  std::lock_guard guard{mutex_};
  actor_ = std::make_shared<const callbacks>(
    callbacks{std::move(wake), std::move(send_here)});
  return std::exchange(receivers_, {});
}

void transport_port::close() {
  receivers unused; // The receivers are destroyed after the mutex is released.
  std::lock_guard guard{mutex_};
  unused.swap(receivers_);
  actor_ = nullptr;
}

void transport_port::post(std::vector<peer::batch> batches) {
  std::unique_lock guard{mutex_};
  if (!actor_)
    return;
  if (waiting_.empty())
    waiting_.swap(batches);
  else
    std::ranges::move(batches, std::back_inserter(waiting_));
  if (woken_)
    return;
  guard.unlock();
  if (!scheduling::defer(shared_from_this()))
    hand_over();
}

void transport_port::run_here() {
  std::unique_lock guard{mutex_};
  if (!actor_ || woken_)
    return;
  const auto actor = actor_;
  guard.unlock();
  if (!actor->send_here || !actor->send_here())
    hand_over();
}

void transport_port::hand_over() {
  std::unique_lock guard{mutex_};
  if (!actor_ || std::exchange(woken_, true))
    return;
  const auto actor = actor_;
  // Unlock first. The woken thread may preempt this one, and it needs the
  // mutex.
  guard.unlock();
  actor->wake();
}

void transport_port::expect_take() {
  std::lock_guard guard{mutex_};
  woken_ = true;
}

std::vector<peer::batch> transport_port::take() {
  std::lock_guard guard{mutex_};
  woken_ = false;
  return std::exchange(waiting_, {});
}

void transport_port::publish(peer::transport_status now) {
  std::lock_guard guard{mutex_};
  status_ = std::move(now);
}

} // namespace jindou::cluster::link
