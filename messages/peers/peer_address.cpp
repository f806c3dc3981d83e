#include "messages/peers/peer_address.hpp"

#include "messages/options.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <cctype>
#include <optional>
#include <utility>

namespace jindou::peer {

namespace {

/// Parses a decimal number. Returns 0 if `text` is not a number or is greater
/// than `most`.
std::uint16_t number_up_to(std::string_view text, std::uint16_t most) {
  const auto res = parse_number<std::uint16_t>(text).value_or(0);
  return res <= most ? res : 0;
}

bool is_of_family(const std::string& host, int family) {
  in6_addr bytes{};
  return host.find('\0') == host.npos
         && ::inet_pton(family, host.c_str(), &bytes) == 1;
}

bool is_host_name(std::string_view text) {
  auto fits = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_';
  };
  // A text of only digits and dots is a mistyped IPv4 address, not a host name.
  return text.size() <= 253 && std::ranges::all_of(text, fits)
         && text.find_first_not_of("0123456789.") != text.npos;
}

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\n"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t\n") + 1);
}

std::optional<address> parse_member(std::string_view text) {
  auto at = text.find('@');
  auto colon = text.rfind(':');
  if (colon == text.npos || at > colon)
    return std::nullopt;
  address x{number_up_to(text.substr(0, at), 1'023),
            std::string{text.substr(at + 1, colon - at - 1)},
            number_up_to(text.substr(colon + 1), 65'535)};
  auto good = is_of_family(x.host, AF_INET) || is_host_name(x.host);
  if (x.host.starts_with('[') && x.host.ends_with(']')) {
    x.host = x.host.substr(1, x.host.size() - 2);
    good = is_of_family(x.host, AF_INET6);
  }
  if (!good || x.node == 0 || x.port == 0)
    return std::nullopt;
  return x;
}

std::string fault_beside(const address& x, const std::vector<address>& others) {
  if (x.host == "0.0.0.0" || x.host == "::")
    return "must list addresses that other nodes can connect to, not "
           + to_string(x)
           + " (set a wildcard address in cluster.listen-addr instead)";
  for (auto& other : others) {
    if (other.node == x.node)
      return "lists node " + std::to_string(x.node) + " twice";
    if (other.host == x.host && other.port == x.port)
      return "lists " + to_string(x) + " twice";
  }
  return {};
}

/// True if the peer port of a node at `self` would use TLS, or would be
/// reachable only from this machine or from a private network.
bool is_protected(const address& self, const option_sections::cluster& x) {
  if (!x.tls_cert_file.empty() || !x.tls_key_file.empty()
      || !x.tls_ca_file.empty())
    return !x.tls_cert_file.empty() && !x.tls_key_file.empty()
           && !x.tls_ca_file.empty();
  if (x.private_network)
    return true;
  auto listener = parse_member("1@" + x.listen_addr);
  return is_loopback(self)
         && (x.listen_addr.empty() || (listener && is_loopback(*listener)));
}

} // namespace

result<std::vector<address>, std::string> parse_members(std::string_view text) {
  std::vector<address> res;
  while (!without_blanks(text).empty()) {
    auto comma = std::min(text.find(','), text.size());
    auto entry = without_blanks(text.substr(0, comma));
    text.remove_prefix(std::min(comma + 1, text.size()));
    auto x = parse_member(entry);
    if (!x)
      return "must list id@host:port (id 1 to 1023, [ip] for IPv6), not \""
             + std::string{entry} + "\"";
    if (auto fault = fault_beside(*x, res); !fault.empty())
      return fault;
    res.push_back(*std::move(x));
  }
  if (res.size() > cluster_members_max)
    return "must list at most " + std::to_string(cluster_members_max)
           + " nodes, not " + std::to_string(res.size());
  return res;
}

std::vector<node_id> member_ids(std::string_view text) {
  auto all = parse_members(text);
  if (!all)
    return {};
  std::vector<node_id> res(all->size());
  std::ranges::transform(*all, res.begin(), &address::node);
  return res;
}

std::vector<address> configured_members(const option_values& x) {
  auto all = parse_members(x.cluster.members);
  if (!all
      || (all->size() == 1
          && (x.cluster.id.empty() || !is_protected(all->front(), x.cluster))))
    return {};
  return *std::move(all);
}

std::vector<node_id> configured_ids(const option_values& x) {
  if (configured_members(x).empty())
    return {};
  return member_ids(x.cluster.members);
}

bool is_loopback(const address& x) {
  return x.host == "localhost" || x.host == "::1"
         || (x.host.starts_with("127.") && is_of_family(x.host, AF_INET));
}

std::string to_string(const address& x) {
  auto port = std::to_string(x.port);
  return x.host.find(':') == x.host.npos ? x.host + ":" + port
                                         : "[" + x.host + "]:" + port;
}

} // namespace jindou::peer
