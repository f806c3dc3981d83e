#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/basics/net/address_list.hpp"
#include "actors/basics/net/asio_gate.hpp"
#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/synchronized.hpp"
#include "actors/chat/files/transfers/transfer_service.hpp"
#include "actors/http/server/arrival_clock.hpp"
#include "actors/http/server/connection_places.hpp"
#include "actors/http/server/http_listener.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/http/server/public/proxy_check.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <array>
#include <atomic>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

class http_connection;

/// What the threads of a listener share, so that its limits do not depend on
/// their number.
struct listener_limits {
  synchronized<log_limits<std::string_view>> complaints{
    log_limits<std::string_view>{1'000}};
  /// These two are used only by the client API. A connection leaves `places`
  /// before it is destroyed.
  synchronized<connection_places<http_connection*>> places;
  rate_table handshakes{16'384};
  /// Null unless this is the client API of a node with `files.dir`.
  std::unique_ptr<transfer_service> transfers;
  /// It is set only on the public port.
  std::optional<synchronized<proxy_check>> proxy_mistakes;
};

/// What the connections of one thread of a listener share.
struct http_shared {
  explicit http_shared(listener_limits& of) : all(of) {
    // nop
  }

  listener_limits& all;
  server_options options;
  std::unique_ptr<http_service> service;
  address_list proxies;
  std::shared_ptr<asio_gate> gate;
  arrival_clock arrivals;
  /// The connections that have served a request since the last tick of
  /// `arrivals`. They may never wait long enough for it to date their requests.
  std::vector<std::weak_ptr<http_connection>> busy;
  /// The thread that accepts a connection counts it.
  std::atomic<std::size_t> connections{0};
  /// The connections that are kept open for the web console.
  std::size_t browser_connections = 0;
  bool stopping = false;
  std::array<char, 64 << 10> waste; // where unread bodies go
  /// It is used only by the client API.
  address_list header_required;
  /// It is set only on the public port.
  std::string public_prefix;

  bool is_public() const {
    return all.proxy_mistakes.has_value();
  }

  /// Returns the path that the service gets for the path of a request.
  std::string_view inner_path(std::string_view path) const;

  /// Returns the size limit of a request's body.
  std::size_t body_bytes_max() const;

  /// Returns the limit for the request line and the headers together.
  std::uint32_t header_bytes_max() const;

  /// Returns the client's address for the log. It names a trusted proxy only if
  /// the proxy calls for itself.
  std::string client_of(const boost::asio::ip::address& peer,
                        const std::optional<std::string>& forwarded) const;

  /// Logs why a client is rejected, at most once a second for each reason.
  /// `why` must be a literal.
  /// Shape: `forwarded` is `X-Forwarded-For`; nothing if no header was read.
  void complain(const boost::asio::ip::address& peer,
                const std::optional<std::string>& forwarded,
                std::string_view why);

  /// Counts and logs a connection that is closed because its port is full.
  void note_full_port(const boost::asio::ip::address& peer);
};

} // namespace jindou::actors::http
