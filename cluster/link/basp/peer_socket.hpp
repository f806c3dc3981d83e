#pragma once

#include "cluster/link/basp/basp_session.hpp"
#include "cluster/link/basp/tls_session.hpp"
#include "messages/basics/ids.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::cluster::link {

/// One connection of the HUB: BASP in TLS on a socket that CAF owns. It lives
/// until CAF says that the socket is closed.
class peer_socket {
public:
  /// `dialled`: whom, or 0. `tls` may be null.
  peer_socket(caf::io::abstract_broker& owner, caf::io::connection_handle on,
              node_id dialled, SSL_CTX* tls);

  /// Errors of both: why the connection must end; or "".
  std::string receive(std::string_view bytes);
  std::string flush();

  void send(std::string frame);

  /// CAF has so much left to write.
  void on_written(std::size_t left) {
    backlog_ = left;
  }

  /// Leaves the other side a tick or two to read the last words.
  void end();
  void tick();
  /// Ends without waiting.
  void cut();

  /// Says what it means that the other side has closed now.
  std::string why_closed() const;

  const caf::io::connection_handle handle;
  const node_id dialled_node;
  const std::string ip;
  /// It has become a link.
  bool linked = false;

private:
  int fd() const {
    return static_cast<int>(handle.id());
  }

  void write(std::string_view bytes);

  caf::io::abstract_broker& owner_;
  basp_session basp_;
  std::optional<tls_session> tls_;
  std::size_t backlog_ = 0;
  bool ended_ = false;
  int ticks_since_end_ = 0;
};

} // namespace jindou::cluster::link
