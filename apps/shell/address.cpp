#include "apps/shell/address.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>

namespace jindou::shell {

std::optional<address> parse_address(const std::string& text) {
  address res;
  auto host = text;
  auto colon = text.rfind(':');
  auto bare_v6
    = std::count(text.begin(), text.end(), ':') > 1 && !text.starts_with('[');
  if (colon != text.npos && !bare_v6 && !text.ends_with(']')) {
    res.port = parse_number<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    if (res.port == 0)
      return std::nullopt;
    host = text.substr(0, colon);
  }
  if (host.starts_with('[') && host.ends_with(']'))
    host = host.substr(1, host.size() - 2);
  if (host.find_first_of(" /[]") != host.npos || host.starts_with('-'))
    return std::nullopt;
  if (!host.empty())
    res.host = host;
  return res;
}

std::string to_string(const address& x) {
  auto v6 = x.host.find(':') != x.host.npos;
  return (v6 ? "[" + x.host + "]" : x.host) + ":" + std::to_string(x.port);
}

bool is_here(const address& x) {
  return x.host.starts_with("127.") || x.host == "::1" || x.host == "localhost";
}

} // namespace jindou::shell
