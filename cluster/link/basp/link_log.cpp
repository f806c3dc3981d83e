#include "cluster/link/basp/link_log.hpp"

#include "cluster/log.hpp"

#include <chrono>

namespace jindou::cluster::link {

bool link_log::is_news(node_id node, const std::string& text) {
  std::size_t lines_max = node == 0 ? 20 : 40;
  return said_.size() < lines_max && said_.insert(name_of(node) + text).second;
}

void link_log::note(const notice& x, const std::string& ip) {
  if (x.what == notice::kind::up) {
    said_.clear();
    log().info("[link-up] node is linked with node {} at {}", x.node, ip);
  } else if (x.what == notice::kind::down) {
    log().warn("[link-down] node has lost node {}: {}", x.node, x.why);
  } else if (is_news(x.node, ip + x.why)) {
    log().warn("[link-refused] node makes no link with {} at {}: {}",
               x.node == 0 ? "somebody" : name_of(x.node), ip, x.why);
  }
}

void link_log::unreachable(node_id node, const std::string& why) {
  if (is_news(node, why))
    log().warn("[link-unreachable] node goes on dialling node {}: {}", node,
               why);
}

void link_log::tick() {
  if (++ticks_ % (std::chrono::minutes{1} / tick_interval) == 0)
    said_.clear();
}

} // namespace jindou::cluster::link
