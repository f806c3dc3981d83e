#pragma once

#include "messages/peers/peer.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::peer {

constexpr std::array<std::string_view, lane_count> lane_names{
  "control", "append", "request", "bulk"};

/// What the HUB shows of the link to one node.
struct link_status {
  node_id node = 0;
  bool up = false;
  /// That node has stopped working off one of the lanes.
  bool stalled = false;
  /// Why it is not up, for people.
  std::string why = "not linked yet";
  std::uint64_t boot = 0;
  /// Bytes by lane: what may still be sent, what waits for credit, and what has
  /// come and is not worked off.
  std::array<std::uint64_t, lane_count> credit{}, queued{}, held{};
  /// Counted since the start.
  std::uint64_t links = 0, bytes_in = 0, bytes_out = 0;
};

/// What the HUB shows of itself to shell, /readyz and metrics.
struct transport_status {
  /// One for each other member.
  std::vector<link_status> links;
  /// Connections that ended without having become a link.
  std::uint64_t refused = 0;
};

} // namespace jindou::peer
