#pragma once

#include "actors/http/server/browser_request.hpp"

#include <string>
#include <string_view>
#include <vector>

/// Reads the headers that decide whether the console serves a request. Pure.
namespace jindou::actors::http {

/// The names under which a browser may open the console. The check prevents DNS
/// rebinding, where a foreign page points its own name at the node.
class allowed_hosts {
public:
  /// Reads the option `console.hosts`. Ports in the list are ignored.
  explicit allowed_hosts(std::string_view list);

  /// True if `Host` is in the list, is localhost, is a loopback address, or is
  /// the address on which the request arrived.
  bool allows(const browser_request& x) const;

private:
  std::vector<std::string> names_;
};

/// False if `Host` is an IP address or a name without a dot. No stranger can
/// point those at the node.
bool has_domain_name(const browser_request& x);

/// True if a page of another origin made the request. Another port of the same
/// host is another origin. A request from a script is not cross-site.
bool is_cross_site(const browser_request& x);

/// True if the body is declared as JSON, which an HTML form cannot do.
bool has_json_body(const browser_request& x);

/// True if the browser reaches the node through a TLS proxy.
bool came_over_tls(const browser_request& x);

/// Returns the name of the session cookie. Browsers send a cookie to all ports
/// of a host, so the name contains the port that the browser uses.
std::string session_cookie_name(const browser_request& x);

/// Returns the value of the session cookie, or "".
std::string_view session_cookie(const browser_request& x);

/// Returns the secret of the header `Authorization: Bearer SECRET`, or "".
std::string_view bearer_secret(const browser_request& x);

} // namespace jindou::actors::http
