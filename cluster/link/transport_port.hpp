#pragma once

#include "messages/peers/peer.hpp"
#include "messages/peers/peer_status.hpp"
#include "messages/scheduling/hand_over.hpp"

#include <array>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::cluster::link {

/// The thread-safe interface through which the services of a node (such as Raft
/// or push) reach the transport actor, which talks to other nodes. The port is
/// created before that actor and outlives it. It wakes the actor only once for
/// all batches that arrive between two runs of the actor. A thread that has
/// nothing else to do sends its batches itself instead.
class transport_port : public scheduling::follow_up,
                       public std::enable_shared_from_this<transport_port> {
public:
  using receivers = std::array<peer::receiver, peer::service_count>;

  /// Returns the function with which a service sends batches. Batches are
  /// dropped while the transport actor is not running, because no link exists
  /// then.
  peer::sender sender();

  /// Registers the receiver of a service. Must be called before the transport
  /// actor starts.
  void subscribe(peer::service service, peer::receiver receiver);

  /// Returns the status of the transport. It is at most one tick old.
  peer::transport_status status() const;

  // -- for the transport actor ------------------------------------------------

  /// `send_here` takes and sends the batches on the calling thread. It returns
  /// false if the transport actor must run. It may be empty.
  receivers open(std::function<void()> wake,
                 std::function<bool()> send_here = {});
  void close();
  /// Queues `batches` and wakes the transport actor, even if `batches` is
  /// empty.
  void post(std::vector<peer::batch> batches);
  /// Announces a call of `take`. Until then, `post` wakes nobody.
  void expect_take();
  std::vector<peer::batch> take();
  void publish(peer::transport_status now);

private:
  struct callbacks {
    std::function<void()> wake;
    std::function<bool()> send_here;
  };

  void run_here() override;
  void hand_over() override;

  mutable std::mutex mutex_;
  receivers receivers_;
  std::vector<peer::batch> waiting_;
  std::shared_ptr<const callbacks> actor_;
  bool woken_ = false;
  peer::transport_status status_;
};

} // namespace jindou::cluster::link
