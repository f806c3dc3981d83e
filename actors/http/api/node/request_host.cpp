#include "actors/http/api/node/request_host.hpp"

#include <algorithm>
#include <cctype>

namespace jindou::actors::http {

namespace {

/// The longest name in the DNS.
constexpr std::size_t request_host_bytes_max = 253;

bool is_plain_request_host(std::string_view name) {
  const auto is_ipv6 = name.starts_with('[') && name.ends_with(']');
  if (is_ipv6)
    name = name.substr(1, name.size() - 2);
  const std::string_view signs = is_ipv6 ? ":." : ".-_";
  return !name.empty() && name.size() <= request_host_bytes_max
         && std::ranges::all_of(name, [signs](char c) {
              return std::isalnum(static_cast<unsigned char>(c)) != 0
                     || signs.contains(c);
            });
}

} // namespace

std::string with_request_host(const std::string& address,
                              std::string_view host_header) {
  const auto name = host_header.ends_with(']')
                      ? host_header
                      : host_header.substr(0, host_header.rfind(':'));
  const auto port = address.rfind(':');
  if (port == std::string::npos || !is_plain_request_host(name))
    return address;
  const auto scheme = address.find("://");
  return address.substr(0, scheme == std::string::npos ? 0 : scheme + 3)
         + std::string{name} + address.substr(port);
}

} // namespace jindou::actors::http
