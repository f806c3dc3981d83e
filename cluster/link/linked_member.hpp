#pragma once

#include "cluster/link/inbound.hpp"
#include "cluster/link/outbound.hpp"
#include "cluster/link/peer_transport.hpp"

#include <cstdint>
#include <optional>

namespace jindou::cluster::link {

/// The state of another member. It is kept across reconnections, until the
/// node is no longer a member. Only `peer_transport` uses it.
struct peer_transport::member {
  member(node_id node, const transport_options& options)
      : in(options.bounds, options.wake) {
    state.node = shown.node = node;
  }

  /// The link state that was last reported to the services.
  peer::link_state state;
  peer::link_status shown;
  /// The last handshake that was accepted from this member.
  std::optional<handshake> last_handshake;
  inbound in;
  /// The fields from here on are valid only from an accepted handshake until
  /// its connection closes.
  std::optional<outbound> out;
  connection on = 0;
  std::uint32_t ticks_since_frame = 0;
  bool overrun = false;
};

} // namespace jindou::cluster::link
