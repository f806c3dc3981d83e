#include "cluster/link/transport_port.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::cluster::link {

peer::sender hub_port::sender() {
  // Weak, since receivers hold senders.
  return [weak = weak_from_this()](std::vector<peer::parcel> parcels) {
    if (auto self = weak.lock())
      self->post(std::move(parcels));
  };
}

void hub_port::subscribe(peer::service service, peer::receiver receiver) {
  JINDOU_MUTANT_POINT("presence-dropped", {
    if (service == peer::service::presence)
      receiver.take = [](const peer::parcel&) {};
  });
  std::lock_guard guard{mutex_};
  receivers_[static_cast<std::size_t>(service)] = std::move(receiver);
}

peer::hub_status hub_port::status() const {
  std::lock_guard guard{mutex_};
  return status_;
}

hub_port::receivers hub_port::open(std::function<void()> wake) {
  std::lock_guard guard{mutex_};
  wake_ = std::make_shared<const std::function<void()>>(std::move(wake));
  return std::exchange(receivers_, {});
}

void hub_port::close() {
  receivers unused; // die behind the lock
  std::lock_guard guard{mutex_};
  unused.swap(receivers_);
  wake_ = nullptr;
}

void hub_port::post(std::vector<peer::parcel> parcels) {
  std::unique_lock guard{mutex_};
  if (!wake_)
    return;
  if (waiting_.empty())
    waiting_.swap(parcels);
  else
    std::ranges::move(parcels, std::back_inserter(waiting_));
  if (std::exchange(woken_, true))
    return;
  auto wake = wake_;
  guard.unlock(); // who is woken may take this processor, and wants the lock
  (*wake)();
}

std::vector<peer::parcel> hub_port::take() {
  std::lock_guard guard{mutex_};
  woken_ = false;
  return std::exchange(waiting_, {});
}

void hub_port::publish(peer::hub_status now) {
  std::lock_guard guard{mutex_};
  status_ = std::move(now);
}

} // namespace jindou::cluster::link
