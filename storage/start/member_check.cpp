#include "storage/start/member_check.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

std::vector<node_id> voting_nodes(const raft::membership& x) {
  std::vector<node_id> res;
  for (const auto& one : x.all)
    if (one.role == raft::member_role::voter)
      res.push_back(one.node);
  std::ranges::sort(res);
  return res;
}

std::string nodes_in_words(const std::vector<node_id>& nodes) {
  std::string res;
  for (auto x : nodes)
    res.append(res.empty() ? "nodes " : ", ").append(std::to_string(x));
  return res;
}

std::string misfit_of_voters(const std::vector<node_id>& voters, node_id self,
                             const std::vector<node_id>& listed) {
  auto is_bootstrap_node = listed.empty() || listed.front() == self;
  auto me = "node " + std::to_string(self);
  if (voters.size() == 1)
    return is_bootstrap_node
             ? ""
             : "this data directory has started its own cluster. List " + me
                 + " first in cluster.members, or use an empty data directory";
  if (listed.empty())
    return "this data directory belongs to a cluster member, so you must set "
           "cluster.members. To continue without the other members, restore a "
           "backup with --alone";
  if (voters.empty())
    return is_bootstrap_node
             ? "this data directory was set up to join another bootstrap "
               "node. Do not list "
                 + me + " first in cluster.members"
             : "";
  if (std::ranges::is_permutation(voters, listed))
    return "";
  return "this cluster was bootstrapped with " + nodes_in_words(voters)
         + ", but cluster.members lists " + nodes_in_words(listed)
         + ". The members of a cluster cannot be changed";
}

} // namespace

std::string misfit_of(const start_report& found,
                      const std::vector<node_id>& listed) {
  for (const auto& x : found.replicas) {
    if (!x.healthy())
      continue;
    auto why
      = misfit_of_voters(voting_nodes(x.members()), found.node_id, listed);
    if (!why.empty())
      return why;
  }
  constexpr auto boot_max = proposal_number::of(UINT64_MAX).boot;
  if (!listed.empty() && next_boot(found) > boot_max)
    return "a cluster member can start at most " + std::to_string(boot_max)
           + " times, because each proposal number contains the boot number";
  return "";
}

std::uint64_t next_boot(const start_report& found) {
  auto res = found.boot_id;
  for (const auto& x : found.replicas) {
    res = std::max(res, x.cut.marks.of(found.node_id).boot);
    for (const auto& t : x.tail) {
      auto of
        = proposal_number::of(record::peek(t.entry.bytes.span()).proposal);
      if (of.node == found.node_id)
        res = std::max(res, of.boot);
    }
  }
  return res + 1;
}

} // namespace jindou::storage
