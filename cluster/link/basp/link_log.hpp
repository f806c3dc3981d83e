#pragma once

#include "cluster/link/peer_transport.hpp"

#include <cstdint>
#include <set>
#include <string>

namespace jindou::cluster::link {

/// Logs when a link comes up, goes down, or cannot be established. Failed
/// connection attempts repeat often, so each distinct failure is logged only
/// once a minute. The number of such lines per minute is also limited, with a
/// lower limit for unidentified peers.
class link_log {
public:
  void note(const notice& x, const std::string& ip);
  void unreachable(node_id node, const std::string& why);
  /// Logs that this node cannot listen yet. An empty `why` means that it now
  /// can.
  void waits_for_address(const std::string& why);
  void tick();

private:
  bool should_log(node_id node, const std::string& text);

  std::set<std::string> logged_;
  std::uint32_t ticks_ = 0;
};

} // namespace jindou::cluster::link
