#include "cluster/link/basp/link_log.hpp"

#include "cluster/log.hpp"
#include "cluster/node_name.hpp"

#include <chrono>

namespace jindou::cluster::link {

bool link_log::should_log(node_id node, const std::string& text) {
  std::size_t lines_max = node == 0 ? 20 : 40;
  return logged_.size() < lines_max
         && logged_.insert(name_of(node) + text).second;
}

void link_log::note(const notice& x, const std::string& ip) {
  if (x.what == notice::kind::up) {
    logged_.clear();
    log().info("[link-up] connected to node {} at {}", x.node, ip);
  } else if (x.what == notice::kind::down) {
    log().warn("[link-down] lost the connection to node {}: {}. If that node "
               "was not stopped, check it and the network.",
               x.node, x.why);
  } else if (x.what == notice::kind::refused
             && should_log(x.node, ip + x.why)) {
    log().warn("[link-refused] cannot establish a link with {} at {}: {}",
               x.node == 0 ? "an unidentified peer" : name_of(x.node), ip,
               x.why);
  }
}

void link_log::unreachable(node_id node, const std::string& why) {
  if (should_log(node, why))
    log().warn("[link-unreachable] cannot connect to node {}: {}. This node "
               "keeps trying. Check that the other node is running and that "
               "its address is correct.",
               node, why);
}

void link_log::waits_for_address(const std::string& why) {
  if (why.empty())
    log().info("[peer-port-open] the cluster port is open now");
  else if (logged_.insert(why).second)
    log().warn("[peer-port-waits] the cluster port is not open yet: {}. This "
               "node keeps trying. If that lasts, check the node's own entry "
               "in cluster.members, or set cluster.listen-addr.",
               why);
}

void link_log::tick() {
  if (++ticks_ % (std::chrono::minutes{1} / tick_interval) == 0)
    logged_.clear();
}

} // namespace jindou::cluster::link
