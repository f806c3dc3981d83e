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

/// All functions are called in the thread of the network.
struct network_options {
  /// Names this node, too.
  peer::address listener;
  std::vector<peer::address> members;
  std::shared_ptr<transport_port> port;
  /// As in `transport_options`.
  std::function<handshake(node_id)> greeting;
  std::function<void(const handshake&)> met;
  /// For a connection that begins now; null: without TLS.
  std::function<std::shared_ptr<SSL_CTX>()> tls;
  /// Both end the process: this founder was rolled back; the HUB has thrown.
  std::function<void(const std::string&)> rolled_back, fatal;
};

/// The HUB in an actor system of its own, so that no peer gets near the actors
/// of the node, and a node alone has nothing of it.
class network {
public:
  /// Errors: why it cannot listen.
  static result<std::unique_ptr<network>, std::string>
  open(network_options options);

  network(const network&) = delete;

  /// Waits for dials, and so for name servers.
  ~network();

  /// Sends what waits and ends all links. No receiver is called afterwards.
  void close();

private:
  struct inner;

  network(network_options options, int listener);

  std::unique_ptr<inner> inner_;
};

} // namespace jindou::cluster::link
