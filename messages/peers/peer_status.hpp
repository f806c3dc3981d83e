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

/// The status of the link to one node, for monitoring.
struct link_status {
  node_id node = 0;
  bool up = false;
  /// True if the peer has stopped processing the records of at least one stream
  /// (lane) of the connection.
  bool stalled = false;
  /// A human-readable reason why the link is down.
  std::string why = "not linked yet";
  std::uint64_t boot = 0;
  /// Flow control byte counts for each stream (lane) of the connection.
  /// `credit` is how much may still be sent. `queued` is how much waits until
  /// the peer allows more. `held` is how much was received but not processed
  /// yet.
  std::array<std::uint64_t, lane_count> credit{}, queued{}, held{};
  /// The number of links established and of bytes transferred since the process
  /// started.
  std::uint64_t links = 0, bytes_in = 0, bytes_out = 0;
};

/// The status of the peer transport, for the shell, /readyz and the metrics.
struct transport_status {
  /// One entry for each other member of the cluster.
  std::vector<link_status> links;
  /// The number of connections that were closed before their handshake
  /// succeeded.
  std::uint64_t refused = 0;
};

} // namespace jindou::peer
