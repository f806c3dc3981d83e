#pragma once

#include "actors/http/server/http_connection.hpp"

namespace jindou::actors::http {

/// What only the public port does with the current request of a connection.
class public_request {
public:
  explicit public_request(http_connection& connection)
      : connection_(connection), shared_(connection.shared_) {
    // nop
  }

  /// Passes the socket to the gateway, or rejects the request. Returns false,
  /// because the connection has no further request.
  waiting<bool> serve_socket();

  /// Logs the mistakes of a proxy. Call it only for a request that scanners do
  /// not make.
  void check_proxy(bool lacks_upgrade = false) const;

private:
  http_connection& connection_;
  http_shared& shared_;
};

} // namespace jindou::actors::http
