#pragma once

#include "cluster/link/peer_transport.hpp"

#include <cstdint>
#include <set>
#include <string>

namespace jindou::cluster::link {

/// Tells operators what becomes of links. Who is refused comes again and again,
/// so a line stands once a minute, and strangers get only so many.
class link_log {
public:
  void note(const notice& x, const std::string& ip);
  void unreachable(node_id node, const std::string& why);
  void tick();

private:
  bool is_news(node_id node, const std::string& text);

  std::set<std::string> said_;
  std::uint32_t ticks_ = 0;
};

} // namespace jindou::cluster::link
