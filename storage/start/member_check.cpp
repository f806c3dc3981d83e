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

std::string misfit_of_replica(const replica_start& x, const start_report& found,
                              const std::vector<node_id>& listed) {
  if (x.members_are_only(found.node_id))
    return "";
  if (listed.empty())
    return "this data directory belongs to a cluster member, so you must set "
           "cluster.members. To continue without the other members, restore a "
           "backup with --alone";
  // With a member list, the option only says where to find the other nodes.
  auto voters = voting_nodes(x.members());
  if (found.members || voters == std::vector{found.node_id})
    return "";
  // Only a restored copy is tied to the node that made the backup.
  if (voters.empty())
    return !found.origin_uuid.empty() && listed.front() == found.node_id
             ? "this data directory was set up to join another bootstrap "
               "node. Do not list node "
                 + std::to_string(found.node_id) + " first in cluster.members"
             : "";
  if (std::ranges::is_permutation(voters, listed))
    return "";
  return "this cluster was bootstrapped with " + nodes_in_words(voters)
         + ", but cluster.members lists " + nodes_in_words(listed)
         + ". To change the members, start with the old list, and run "
           "`upgrade finalize` and then the `member` commands in jindou-shell";
}

} // namespace

std::string misfit_of(const start_report& found,
                      const std::vector<node_id>& listed) {
  for (const auto& x : found.replicas) {
    if (!x.healthy())
      continue;
    if (auto why = misfit_of_replica(x, found, listed); !why.empty())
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
  if (const auto* self
      = found.members ? found.members->find(found.node_id) : nullptr)
    res = std::max(res, self->boot_above);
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
