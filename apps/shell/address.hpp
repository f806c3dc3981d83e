#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace jindou::shell {

/// The address of a node's shell port.
struct address {
  /// A host name or an IP address.
  std::string host = "127.0.0.1";
  std::uint16_t port = 5301;
};

/// Parses `host`, `host:port`, `:port` or `[ipv6]:port`. Returns nullopt if
/// `text` is invalid.
std::optional<address> parse_address(const std::string& text);

std::string to_string(const address& x);

/// True if `x` is a loopback address or `localhost`.
bool is_here(const address& x);

} // namespace jindou::shell
