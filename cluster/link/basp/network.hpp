#pragma once

#include "cluster/link/peer_transport.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/basics/result.hpp"
#include "messages/peers/peer_address.hpp"

#include <openssl/types.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The settings of a `network`. All callbacks are called on the network thread.
struct network_options {
  /// The address to listen on. Its `node` field is the id of this node.
  peer::address listener;
  /// The entries of `cluster.members`.
  std::vector<peer::address> members;
  std::shared_ptr<transport_port> port;
  /// These callbacks are passed on to `transport_options`, which describes
  /// them.
  std::function<handshake(node_id)> make_handshake;
  std::function<void(const handshake&)> on_peer_accepted;
  std::function<void(const member_list_ptr&)> on_list;
  /// Gets the reason why the node cannot listen yet, and "" as soon as it can.
  /// The first call can come from `network::open`.
  std::function<void(const std::string&)> on_listen_delay;
  /// Returns the TLS context for a new connection, or null to use no TLS.
  std::function<std::shared_ptr<SSL_CTX>()> tls;
  /// Callbacks for fatal errors. Both must terminate the process. `rolled_back`
  /// is called if this node's data directory was replaced with an older copy,
  /// in which it is the only voter. `fatal` is called if the transport actor
  /// has thrown an exception, or if a delayed attempt to listen finds the port
  /// in use.
  std::function<void(const std::string&)> rolled_back, fatal;
};

/// Runs the peer transport in a separate actor system. Peers therefore cannot
/// reach the other actors of the node, and a single node does not need to start
/// any of this.
class network {
public:
  /// Starts to listen for peers and to connect to them. If the node's own
  /// address does not exist yet, it connects to them and keeps trying to
  /// listen. Errors: the reason why the node cannot listen on its address.
  static result<std::unique_ptr<network>, std::string>
  open(network_options options);

  network(const network&) = delete;

  /// Waits for running connection attempts, including their DNS lookups.
  ~network();

  /// Sends the pending messages and closes all connections to other nodes. No
  /// receive callback is called after this function returns.
  void close();

private:
  struct inner;

  network(network_options options, int listener);

  std::unique_ptr<inner> inner_;
};

} // namespace jindou::cluster::link
