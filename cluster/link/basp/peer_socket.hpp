#pragma once

#include "cluster/link/basp/basp_session.hpp"
#include "messages/basics/ids.hpp"
#include "messages/tls/tls_session.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::cluster::link {

/// One TCP connection to another node. It runs CAF's network protocol (BASP),
/// inside TLS if that is enabled, on a socket that CAF owns. The object lives
/// until CAF reports that the socket is closed.
class peer_socket {
public:
  /// `dialled` is the node that this node connected to, or 0 for an accepted
  /// connection. `tls` may be null.
  peer_socket(caf::io::abstract_broker& owner, caf::io::connection_handle on,
              node_id dialled, SSL_CTX* tls);

  /// `receive` processes incoming bytes, and `flush` writes the pending frames.
  /// Errors: both return the reason why the connection must be closed, or "" on
  /// success.
  std::string receive(std::string_view bytes);
  std::string flush();

  void send(std::string frame);

  /// True if `flush` has left bytes that the socket did not take.
  bool has_unsent() const {
    return !unsent_.empty();
  }

  /// Lets CAF write those bytes later. Only for the thread of the broker.
  void pass_unsent_to_caf();

  /// Records that CAF still has `left` bytes to write to the socket.
  void on_written(std::size_t left) {
    backlog_ = left + unsent_.size();
  }

  /// Closes the connection gracefully. The peer gets one or two ticks to read
  /// the final frames.
  void end();
  void tick();
  /// Closes the connection immediately.
  void close_now();

  /// Returns the reason to report when the peer has just closed the connection.
  std::string why_closed() const;

  const caf::io::connection_handle handle;
  const node_id dialled_node;
  const std::string ip;
  /// True if the handshake between the two nodes has succeeded, so that the
  /// connection can carry cluster traffic.
  bool linked = false;

private:
  int fd() const {
    return static_cast<int>(handle.id());
  }

  void write(std::string_view bytes);

  caf::io::abstract_broker& owner_;
  basp_session basp_;
  std::optional<tls_session> tls_;
  std::string unsent_;
  std::size_t backlog_ = 0;
  bool ended_ = false;
  int ticks_since_end_ = 0;
};

} // namespace jindou::cluster::link
