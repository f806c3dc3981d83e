#pragma once

#include "actors/basics/log_limit.hpp"
#include "messages/basics/bucket_url.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// A mistake in the set-up of the public port.
enum class proxy_mistake : std::uint8_t {
  no_upgrade,
  no_address,
  /// The proxy is missing in `gateway.trusted-proxies`.
  not_trusted,
  other_host,
};

/// How a request has reached the public port.
struct request_route {
  enum class peer_kind : std::uint8_t { trusted, private_network, internet };

  peer_kind peer = peer_kind::trusted;
  /// The host that the client has asked for, as far as the node can see it.
  std::string_view host = {};
  /// The header `Origin`.
  std::string_view origin = {};
  /// True if a header or a PROXY line has the address of the client.
  bool names_client = false;
  /// Only proxies still use HTTP/1.0 for the requests of a chat client.
  bool is_http_10 = false;
  /// True for a WebSocket request without the headers that ask for the upgrade.
  bool lacks_upgrade = false;
};

/// Finds the mistakes of a proxy, and reports each kind once a day. Pass only
/// requests of chat clients, because scanners send any host and header. Pure.
class proxy_check {
public:
  static constexpr std::int64_t repeat_ms = 24LL * 3'600 * 1'000;

  /// `port` and `has_tls` describe the node's own listener.
  proxy_check(bucket_url public_url, std::uint16_t port, bool has_tls);

  /// Returns the mistakes to log now.
  std::vector<proxy_mistake> check(const request_route& x, std::int64_t now_ms);

private:
  bool is_public_host(std::string_view host) const;
  bool came_through_proxy(const request_route& x) const;

  bucket_url url_;
  /// True if clients can reach the listener at the public URL without a proxy.
  bool is_direct_;
  /// True if the public URL has TLS and the listener does not.
  bool needs_proxy_;
  log_limits<proxy_mistake> reported_{repeat_ms};
};

} // namespace jindou::actors::http
