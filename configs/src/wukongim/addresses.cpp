#include "configs/src/wukongim/addresses.hpp"

#include "configs/src/parsers/address.hpp"
#include "messages/text/text_encoding.hpp"

#include <arpa/inet.h>
#include <array>
#include <cstring>
#include <ifaddrs.h>
#include <memory>
#include <net/if.h>
#include <netdb.h>

namespace jindou::configs::wk {

namespace {

std::string ipv4_text(const sockaddr& x) {
  sockaddr_in in{};
  std::memcpy(&in, &x, sizeof(in));
  std::array<char, INET_ADDRSTRLEN> text{};
  return ::inet_ntop(AF_INET, &in.sin_addr, text.data(), text.size());
}

/// Returns the address that v2 names if `external.ip` is empty: the first
/// private IPv4 address that is not on a container bridge. May return "".
std::string first_private_ip() {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0)
    return {};
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all{first, ::freeifaddrs};
  for (const auto* x = first; x != nullptr; x = x->ifa_next) {
    const std::string_view name{x->ifa_name};
    if (x->ifa_addr == nullptr || x->ifa_addr->sa_family != AF_INET
        || (x->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP
        || name.starts_with("docker") || name.starts_with("w-"))
      continue;
    sockaddr_in in{};
    std::memcpy(&in, x->ifa_addr, sizeof(in));
    auto ip = ntohl(in.sin_addr.s_addr);
    // These are 10.0.0.0/8, 172.16.0.0/12 and 192.168.0.0/16.
    if (ip >> 24 == 10 || ip >> 20 == 0xac1 || ip >> 16 == 0xc0a8)
      return ipv4_text(*x->ifa_addr);
  }
  return {};
}

bool is_wildcard(const std::string& text) {
  auto x = parse_address(text);
  return x && takes_all(*x);
}

} // namespace

void resolve_listen_address(std::string& x) {
  auto colon = x.rfind(':');
  if (colon == x.npos || parse_address(x))
    return;
  addrinfo wanted{};
  wanted.ai_family = AF_INET;
  addrinfo* found = nullptr;
  if (::getaddrinfo(x.substr(0, colon).c_str(), nullptr, &wanted, &found) != 0)
    return;
  x.replace(0, colon, ipv4_text(*found->ai_addr));
  ::freeaddrinfo(found);
}

void drop_wss_without_certificate(configuration& to) {
  auto& gateway = to.values.gateway;
  auto i = to.origins.find("gateway.wss-addr");
  if (i == to.origins.end() || !gateway.tls_cert_file.empty()
      || !gateway.tls_key_file.empty())
    return;
  auto name = lower_case(i->second.name);
  if (name != "wssaddr" && name != "wk_wssaddr")
    return;
  to.values.warnings.push_back(
    i->second.name
    + " has no effect: it needs wssConfig.certFile and wssConfig.keyFile");
  gateway.wss_addr.clear();
  to.origins.erase(i);
}

void choose_external_ip(configuration& to) {
  auto& gateway = to.values.gateway;
  if (!gateway.external_ip.empty() || !is_wildcard(gateway.tcp_addr)
      || !is_wildcard(gateway.ws_addr))
    return;
  gateway.external_ip = first_private_ip();
  to.origins["gateway.external-ip"] = {};
}

} // namespace jindou::configs::wk
