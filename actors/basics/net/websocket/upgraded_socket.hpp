#pragma once

#include "actors/basics/net/descriptor.hpp"
#include "actors/basics/net/tls_stream.hpp"
#include "actors/basics/net/websocket/websocket_handshake.hpp"
#include "messages/basics/bytes.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <memory>

namespace jindou::actors {

/// A connection on its way from the public port to the gateway. Its upgrade
/// request is read and accepted, and the response is not sent yet.
struct upgraded_socket {
  descriptor socket;
  /// The peer, or the client that its PROXY header has named.
  boost::asio::ip::tcp::endpoint peer;
  /// Null without TLS.
  std::unique_ptr<tls_stream> tls;
  websocket::handshake upgrade;
  /// The bytes after the request that were read already, without encryption.
  byte_vector early;
};

} // namespace jindou::actors
