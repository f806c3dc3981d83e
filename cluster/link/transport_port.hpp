#pragma once

#include "messages/peers/peer.hpp"
#include "messages/peers/peer_status.hpp"

#include <array>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::cluster::link {

/// The way to the HUB from any thread. It exists before the HUB and outlives
/// it, and wakes it once for all that came since its last turn.
class transport_port : public std::enable_shared_from_this<transport_port> {
public:
  using receivers = std::array<peer::receiver, peer::service_count>;

  /// What is sent while no HUB runs is dropped: there is no link then.
  peer::sender sender();

  /// Before the HUB starts.
  void subscribe(peer::service service, peer::receiver receiver);

  /// Returns one that is at most a tick old.
  peer::transport_status status() const;

  // -- for the HUB ------------------------------------------------------------

  receivers open(std::function<void()> wake);
  void close();
  /// Asks for a turn, also without parcels.
  void post(std::vector<peer::batch> batches);
  std::vector<peer::batch> take();
  void publish(peer::transport_status now);

private:
  mutable std::mutex mutex_;
  receivers receivers_;
  std::vector<peer::batch> waiting_;
  std::shared_ptr<const std::function<void()>> wake_;
  bool woken_ = false;
  peer::transport_status status_;
};

} // namespace jindou::cluster::link
