#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {
struct option_values;
} // namespace jindou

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
/// Shape: the result has at most 7 entries, in the order of the text.
/// Errors: a description of the problem, worded to follow the name of the
/// option.
result<std::vector<address>, std::string> parse_members(std::string_view text);

/// Returns the node ids of a member list, in the order of the text. The result
/// is empty if the list is invalid.
std::vector<node_id> member_ids(std::string_view text);

/// Returns the entries of `cluster.members` if the node runs as a cluster
/// member, or nothing if it is a single node without a peer port. A list of one
/// entry counts only with a `cluster.id`, and only if the options meet the TLS
/// requirements of a cluster. Release 0.2.0 did not check those for one entry.
std::vector<address> configured_members(const option_values& x);

/// Returns the node ids of `configured_members`.
std::vector<node_id> configured_ids(const option_values& x);

/// True if `x` is a loopback address, so traffic to it stays on this machine.
bool is_loopback(const address& x);

/// Returns the address as `host:port`, with brackets around an IPv6 host.
std::string to_string(const address& x);

} // namespace jindou::peer
