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
  auto founds = listed.empty() || listed.front() == self;
  auto me = "node " + std::to_string(self);
  if (voters.size() == 1)
    return founds
             ? ""
             : "this directory has a cluster of its own: list " + me
                 + " first in cluster.members, or give it an empty directory";
  if (listed.empty())
    return "this directory is of a member of a cluster: set cluster.members; "
           "to go on without the others, restore a backup with --alone";
  if (voters.empty())
    return founds ? "this directory follows another founder: do not list " + me
                      + " first in cluster.members"
                  : "";
  if (std::ranges::is_permutation(voters, listed))
    return "";
  return "this cluster was founded with " + nodes_in_words(voters)
         + ", but cluster.members lists " + nodes_in_words(listed)
         + "; members cannot be changed";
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
    return "a member starts at most " + std::to_string(boot_max)
           + " times, since the numbers of its proposals name the start";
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
