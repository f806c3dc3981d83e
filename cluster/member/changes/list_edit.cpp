#include "cluster/member/changes/list_edit.hpp"

#include "cluster/node_name.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::cluster {

namespace {

using list_or_reason = result<member_list, std::string>;

/// Returns why a Raft group would lack a working majority, or "". The voters on
/// the nodes in `gone` are treated as removed.
std::string lack_of_majority(const raft_snapshot& cluster,
                             const std::set<node_id>& gone) {
  if (cluster.groups.size() < cluster.group_count)
    return "this node has no working replica of some Raft groups. Run the "
           "command on another member";
  for (const auto& group : cluster.groups) {
    auto voters = group.voters();
    std::erase_if(voters, [&](node_id x) { return gone.contains(x); });
    auto absent = voters;
    std::erase_if(absent, [&](node_id x) { return group.is_current(x); });
    if (2 * absent.size() < voters.size())
      continue;
    auto res = "Raft group " + std::to_string(group.id)
               + (gone.empty() ? " has" : " would have")
               + " no working majority";
    if (voters.empty())
      return res + ": no other member is a voter yet";
    // Without a leader no replica is current, so `absent` says nothing.
    if (group.leader == 0)
      return res + ": it has no leader at the moment";
    for (auto x : absent)
      res += (x == absent.front() ? ": " : ", ") + name_of(x)
             + " is down or behind";
    return res;
  }
  return {};
}

/// Checks that the groups can commit the change from `before` to `after`, and
/// that they keep a working majority without the voters that they then lose.
std::string danger_of(const raft_snapshot& cluster, const member_list& before,
                      const member_list& after) {
  std::set<node_id> gone;
  auto loses_voter = false;
  for (const auto& x : after.all) {
    const auto* former = before.find(x.node());
    auto goes = x.state == member_state::leaving;
    if (goes)
      gone.insert(x.node());
    loses_voter = loses_voter || (goes && former->state != x.state);
  }
  auto why = lack_of_majority(cluster, {});
  return why.empty() && loses_voter ? lack_of_majority(cluster, gone) : why;
}

/// Returns why the upgrade cannot be finalized now, or "".
std::string objection_to_finalizing(const raft_snapshot& cluster,
                                    node_id without) {
  auto found = without == 0;
  for (const auto& x : cluster.members) {
    auto node = x.listed.node();
    auto name = name_of(node);
    found = found || node == without;
    if (node == without && x.alive)
      return name + " is running. Use --without only for a member that is lost";
    if (node != without && !x.alive && x.is_expected())
      return name
             + " does not respond. Start it, or if its disk is lost, run "
               "`upgrade finalize --without "
             + std::to_string(node) + "`";
    if (x.alive && x.level < newest_feature_level)
      return name + " still runs an older version. Upgrade it first";
  }
  return found ? lack_of_majority(cluster, {})
               : name_of(without) + " is not a member";
}

/// Returns the first list of a cluster that has run without one. The data
/// directory of the member `without` is not known, so that member is lost.
member_list first_list(const raft_snapshot& cluster, node_id without) {
  member_list res{1, {}, {}};
  for (const auto& x : cluster.members) {
    auto& to = res.all.emplace_back(x.listed);
    if (to.node() == without)
      to = {to.address, to.place, member_state::lost};
    else if (res.origin.empty())
      res.origin = to.data_uuid;
  }
  return res;
}

list_or_reason finalized_list(const raft_snapshot& cluster, node_id without) {
  if (cluster.list && !cluster.awaits_finalize())
    return *cluster.list;
  if (auto why = objection_to_finalizing(cluster, without); !why.empty())
    return why;
  return cluster.list ? *cluster.list : first_list(cluster, without);
}

std::string set_address(member_list& list, listed_member& x,
                        const peer::address& to) {
  if (to.port == 0)
    return "the address is missing";
  for (const auto& other : list.all)
    if (other.node() != x.node() && other.address.host == to.host
        && other.address.port == to.port)
      return name_of(other.node()) + " already has the address "
             + to_string(to);
  x.address = {x.node(), to.host, to.port};
  x.address_chosen = true;
  return {};
}

std::string add_member(member_list& list, const member_request& request) {
  if (request.node == 0 || request.node >> 10 != 0)
    return "a node id must be between 1 and 1023";
  if (list.all.size() == cluster_members_max)
    return "a cluster has at most " + std::to_string(cluster_members_max)
           + " members. Remove a member first";
  // The entries are sorted by place, so the first gap is the lowest free place.
  member_place place = 0;
  while (place < list.all.size() && list.all[place].place == place)
    ++place;
  auto& x
    = *list.all.insert(list.all.begin() + place,
                       {{request.node, {}, 0}, place, member_state::awaited});
  return set_address(list, x, request.address);
}

std::string replace_member(const raft_snapshot& cluster, listed_member& x) {
  auto running = std::ranges::any_of(cluster.members, [&](const auto& m) {
    return m.listed.node() == x.node() && m.alive;
  });
  if (x.state == member_state::leaving)
    return name_of(x.node()) + " is being removed";
  if (x.state == member_state::awaited)
    return {};
  if (running)
    return name_of(x.node()) + " is running. Stop it first";
  x.replacing = x.replacing || x.state != member_state::joining;
  x.state = member_state::awaited;
  return {};
}

std::string cancel_job(listed_member& x) {
  using enum member_state;
  if (x.state == active || x.state == lost)
    return name_of(x.node()) + " is not being added, replaced or removed";
  if (x.state == leaving) {
    x.state = x.data_uuid.empty() ? lost : joining;
  } else if (!std::exchange(x.replacing, false)) {
    x.state = leaving;
  } else if (x.state == awaited && !x.data_uuid.empty()) {
    x.state = active;
  } else {
    // The groups may have removed the old replicas already.
    x.state = lost;
    x.data_uuid.clear();
  }
  return {};
}

std::string edit_member(const raft_snapshot& cluster, member_list& list,
                        const member_request& request) {
  using what = member_request::what;
  auto* x = list.find(request.node);
  if (x == nullptr)
    return request.kind == what::add
             ? add_member(list, request)
             : name_of(request.node) + " is not a member";
  if (request.kind == what::add
      && (x->state != member_state::awaited || x->replacing))
    return name_of(request.node)
           + " is already a member. If its disk is lost, use `member replace`";
  if (request.kind == what::cancel)
    return cancel_job(*x);
  if (request.kind == what::remove) {
    if (x->state == member_state::awaited)
      x->data_uuid.clear();
    x->state = member_state::leaving;
    x->replacing = false;
    return {};
  }
  if (request.kind != what::replace)
    return set_address(list, *x, request.address);
  auto why = replace_member(cluster, *x);
  return why.empty() && request.address.port != 0
           ? set_address(list, *x, request.address)
           : why;
}

} // namespace

result<member_list, std::string> edited_list(const raft_snapshot& cluster,
                                             const member_request& request) {
  if (request.kind == member_request::what::finalize)
    return finalized_list(cluster, request.node);
  if (!cluster.list)
    return std::string{
      "members can change only after the upgrade is finalized. Upgrade all "
      "nodes, then run `upgrade finalize`"};
  auto res = *cluster.list;
  auto why = edit_member(cluster, res, request);
  if (why.empty() && res != *cluster.list) {
    why = danger_of(cluster, *cluster.list, res);
    ++res.version;
  }
  if (!why.empty())
    return why;
  return res;
}

} // namespace jindou::cluster
