#include "messages/peers/member_request.hpp"

#include "messages/raft/raft_snapshot.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string_view>
#include <vector>

namespace jindou {

namespace {

/// Returns why the voter `node` does not count toward a majority, or "".
std::string_view defect_of(const raft_snapshot& cluster,
                           const raft_snapshot::group& group, node_id node) {
  if (!group.is_current(node))
    return "is down or behind";
  auto unfit = std::ranges::any_of(cluster.members, [node](const auto& x) {
    return x.listed.node() == node && x.unfit;
  });
  return unfit ? "is stopping, or has a disk or clock problem" : "";
}

/// Returns how many of `nodes` the best linked of them reaches, including
/// itself. A member reports only the number of its links, so this assumes that
/// it is linked to every running member outside of `nodes`.
std::ptrdiff_t linked_among(const raft_snapshot& cluster,
                            const std::vector<node_id>& nodes) {
  std::ptrdiff_t outside = 0, most = 0;
  for (const auto& x : cluster.members) {
    if (std::ranges::count(nodes, x.listed.node()) > 0)
      most = std::max<std::ptrdiff_t>(most, x.hears);
    else if (x.alive)
      ++outside;
  }
  return 1 + std::max(most, outside) - outside;
}

/// True if `group` keeps a majority without `node`. Otherwise it adds the
/// causes to `causes`.
bool keeps_majority(const raft_snapshot& cluster,
                    const raft_snapshot::group& group, node_id node,
                    std::set<std::string>& causes) {
  auto left = group.voters();
  const auto majority = std::ssize(left) / 2 + 1;
  std::erase(left, node);
  std::set<std::string> defects;
  std::erase_if(left, [&](node_id x) {
    auto defect = defect_of(cluster, group, x);
    if (!defect.empty())
      defects.insert("Node " + std::to_string(x) + ' ' + std::string{defect});
    return !defect.empty();
  });
  if (std::ssize(left) < majority) {
    causes.merge(defects);
    return false;
  }
  if (linked_among(cluster, left) >= majority)
    return true;
  causes.insert("Some links between the other members are down");
  return false;
}

/// Returns why `node` could not rejoin the cluster after a restart, or "".
/// Existing links keep working with a certificate that new ones would reject.
std::string why_no_return(const raft_snapshot& cluster, node_id node) {
  std::string res;
  for (const auto& x : cluster.members) {
    if (x.listed.node() == node && x.listed.state == member_state::leaving)
      return {}; // It need not return.
    if (!x.alive || !x.profile)
      continue;
    const auto& why = x.listed.node() == node ? x.profile->restart_problem
                                              : x.profile->link_problem;
    if (!why.empty())
      res += ". On node " + std::to_string(x.listed.node()) + ", " + why;
  }
  if (res.empty())
    return res;
  return "node " + std::to_string(node) + " could not return after a restart"
         + res;
}

} // namespace

std::string why_not_stop(const raft_snapshot& cluster, node_id node) {
  // Such a cluster cannot roll, because the upgraded members serve no clients.
  if (cluster.target_level < oldest_served_level && !cluster.not_ready.empty())
    return cluster.not_ready;
  if (cluster.groups.size() < cluster.group_count)
    return "this node has no working replica of some Raft groups, so ask "
           "another member";
  std::set<std::string> causes;
  auto endangered = std::ranges::count_if(cluster.groups, [&](const auto& x) {
    return !keeps_majority(cluster, x, node, causes);
  });
  if (endangered == 0)
    return why_no_return(cluster, node);
  auto res = std::to_string(endangered) + " of "
             + std::to_string(cluster.groups.size())
             + " Raft groups would have no majority without node "
             + std::to_string(node);
  for (const auto& x : causes)
    res += ". " + x;
  return res;
}

} // namespace jindou
