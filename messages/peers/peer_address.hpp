#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::peer {

/// One entry of `cluster.members`: where a node is reached.
struct address {
  node_id node = 0;
  /// A name, an IPv4 address, or an IPv6 address without brackets.
  std::string host;
  std::uint16_t port = 0;

  bool operator==(const address&) const = default;
};

/// Reads `1@10.0.0.1:5400, 2@[fd00::2]:5400, 3@im3.example:5400`.
/// Shape: 0, 1, 3 or 5 entries, in the order of the text.
/// Errors: what is wrong, as the rest of a sentence that names the option.
result<std::vector<address>, std::string> parse_members(std::string_view text);

/// Returns the ids of such a list, the founder first; none for a node alone,
/// also if it lists itself, and for a text that is no list.
std::vector<node_id> member_ids(std::string_view text);

/// Returns whether nothing that is sent there leaves this machine.
bool is_loopback(const address& x);

/// Renders `host:port`.
std::string to_string(const address& x);

} // namespace jindou::peer
