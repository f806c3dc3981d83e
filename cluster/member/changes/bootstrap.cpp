#include "cluster/member/changes/bootstrap.hpp"

#include "cluster/slot_table.hpp"
#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command.hpp"
#include "messages/raft/feature_level.hpp"

#include <algorithm>
#include <vector>

namespace jindou::cluster {

namespace {

/// A new cluster starts at the highest level that all its members know.
feature_level first_level_of(const roster& all) {
  if (all.list)
    return all.target_level;
  auto res = newest_feature_level;
  for (const auto& p : all.peers)
    res = std::min(res, p.level);
  return res;
}

/// Returns the first records of the group of `x`, after its membership. They
/// must fit into one append together with it. Otherwise a member that has only
/// the membership could be elected, and would drop them.
std::vector<byte_vector> first_records(const roster& all,
                                       const hosted_replica& x) {
  std::vector<byte_vector> res{level_record(first_level_of(all))};
  if (x.group() != 0)
    return res;
  member_list list{1, all.options.data_uuid, all.members};
  list.find(all.options.self)->data_uuid = list.origin;
  for (const auto& p : all.peers)
    list.find(p.node)->data_uuid = p.data_uuid;
  res.push_back(record_of(list));
  if (all.options.groups > 1) {
    auto fits
      = command::encode(*first_slot_table(std::nullopt, all.options.groups - 1),
                        res.emplace_back());
    JINDOU_ASSERT(fits == errc::none);
  }
  return res;
}

/// Returns false if a member is missing.
bool bootstrap_group(roster& all, hosted_replica& x) {
  std::vector<raft::member> voters{{x.core.shared().id(), all.options.self}};
  for (const auto& p : all.peers) {
    auto is_new = p.heartbeats.alive() && p.has_status
                  && p.status.rows[x.group()].blank
                  && p.replicas[x.group()] != 0;
    if (is_new)
      voters.push_back({p.replicas[x.group()], p.node});
  }
  auto complete = voters.size() == all.size();
  JINDOU_MUTANT_POINT("bootstrap-without-all", complete = true);
  if (!complete)
    return false;
  std::ranges::sort(voters, {}, &raft::member::id);
  x.core.bootstrap(std::move(voters), first_records(all, x));
  all.replicas.touch(x);
  return true;
}

} // namespace

feature_level bootstrap_groups(roster& all) {
  const auto& may_bootstrap = all.options.may_bootstrap;
  // A crash can interrupt the bootstrap after group 0 has stored the list.
  auto is_first
    = all.list
        ? all.list->origin == all.options.data_uuid && all.list->version == 1
        : all.place == 0 && (!may_bootstrap || may_bootstrap());
  if (!is_first || all.peers.empty())
    return 0;
  feature_level res = 0;
  for (auto x : all.replicas.all())
    if (is_blank(*x) && !x->quarantined && x->core.term() == 1
        && bootstrap_group(all, *x))
      res = first_level_of(all);
  return res;
}

std::string bootstrap_obstacle(const roster& all) {
  auto blank = [](const hosted_replica* x) { return is_blank(*x); };
  if (all.list || !std::ranges::all_of(all.replicas.all(), blank))
    return {};
  std::string res;
  for (const auto& p : all.peers)
    if (!p.heartbeats.alive())
      res += (res.empty() ? "a new cluster waits for node " : " and node ")
             + std::to_string(p.node);
  return res;
}

} // namespace jindou::cluster
