#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::peer {

/// One entry of `cluster.members`: a node id and the address at which its peers
/// reach it.
struct address {
  node_id node = 0;
  /// A host name, an IPv4 address, or an IPv6 address without brackets.
  std::string host;
  std::uint16_t port = 0;

  bool operator==(const address&) const = default;
};

/// Parses a member list such as `1@10.0.0.1:5400, 2@[fd00::2]:5400,
/// 3@im3.example:5400`.
/// Shape: the result has 0, 1, 3 or 5 entries, in the order of the text.
/// Errors: a description of the problem, worded to follow the name of the
/// option.
result<std::vector<address>, std::string> parse_members(std::string_view text);

/// Returns the node ids of a member list, with the bootstrap node first. The
/// result is empty if the list is invalid or has fewer than two entries (a
/// single node).
std::vector<node_id> member_ids(std::string_view text);

/// True if `x` is a loopback address, so traffic to it stays on this machine.
bool is_loopback(const address& x);

/// Returns the address as `host:port`, with brackets around an IPv6 host.
std::string to_string(const address& x);

} // namespace jindou::peer
