#include "actors/http/server/public/proxy_check.hpp"

#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

struct name_and_port {
  std::string_view name;
  /// Empty for the default port.
  std::string_view port;
};

/// All names of the loopback interface become one.
name_and_port split_host(std::string_view host) {
  const auto colon
    = host.ends_with(']') ? std::string_view::npos : host.rfind(':');
  auto name = host.substr(0, colon);
  if (name == "127.0.0.1" || name == "[::1]")
    name = "localhost";
  return {name, colon == std::string_view::npos ? "" : host.substr(colon + 1)};
}

bool has_port(const bucket_url& x, std::uint16_t port) {
  const auto given = split_host(x.host).port;
  if (given.empty())
    return port == (x.scheme == "https://" ? 443 : 80);
  return given == std::to_string(port);
}

} // namespace

proxy_check::proxy_check(bucket_url public_url, std::uint16_t port,
                         bool has_tls)
    : url_(std::move(public_url)),
      is_direct_(has_port(url_, port)
                 && has_tls == (url_.scheme == "https://")),
      needs_proxy_(!has_tls && url_.scheme == "https://") {
  // nop
}

/// The port may be missing, because the variable `$host` of nginx has none.
bool proxy_check::is_public_host(std::string_view host) const {
  const auto url = parse_bucket_url(url_.scheme + std::string{host});
  if (!url || !url->path.empty())
    return false;
  const auto given = split_host(url->host);
  const auto wanted = split_host(url_.host);
  return given.name == wanted.name
         && (given.port.empty() || given.port == wanted.port);
}

/// A tool on the node's machine also calls from the address of the proxy.
bool proxy_check::came_through_proxy(const request_route& x) const {
  return !is_direct_
         && (x.is_http_10 || is_public_host(x.host)
             || x.origin == url_.scheme + url_.host);
}

std::vector<proxy_mistake> proxy_check::check(const request_route& x,
                                              std::int64_t now_ms) {
  using enum request_route::peer_kind;
  std::vector<proxy_mistake> res;
  const auto report = [&](proxy_mistake what, bool found) {
    if (found && reported_.admit(what, now_ms))
      res.push_back(what);
  };
  // Without its own TLS, the node gets all requests from some proxy.
  const auto may_be_proxy = x.peer != internet || needs_proxy_;
  report(proxy_mistake::no_upgrade, x.lacks_upgrade && may_be_proxy);
  report(proxy_mistake::no_address,
         x.peer == trusted && !x.names_client && came_through_proxy(x));
  report(proxy_mistake::not_trusted,
         x.peer != trusted && may_be_proxy
           && (x.names_client || (needs_proxy_ && came_through_proxy(x))));
  report(proxy_mistake::other_host, !is_public_host(x.host));
  return res;
}

} // namespace jindou::actors::http
