#include "tests/simulation/changes.hpp"

#include <algorithm>

namespace jindou::sim {

namespace {

using change_kind = raft::member_change::what;

bool is_lost(std::span<const node* const> all, replica_id id) {
  return all[node_of(id) - 1]->id() != id;
}

} // namespace

bool viable(std::span<const node* const> all,
            const std::vector<raft::member>& members, replica_id except) {
  return raft::quorum{{0, members}}.agrees(
    [&](replica_id id) { return id != except && !is_lost(all, id); });
}

std::optional<raft::member_change>
random_change(std::span<const node* const> all, const node& who, dice& chance) {
  const auto& target = *all[chance.between(0, all.size() - 1)];
  auto members = who.core().shared().quorum().members();
  auto listed
    = std::ranges::find(members, target.number(), &raft::member::node);
  if (listed == members.end() || chance.percent(5))
    return {{change_kind::add_learner, target.id(), target.number()}};
  raft::member_change res{change_kind::promote, listed->id};
  if (chance.percent(is_lost(all, res.id) ? 80 : 20)) {
    res.kind = change_kind::remove;
    members.erase(listed);
  } else {
    listed->role = raft::member_role::voter;
  }
  if (!viable(all, members))
    return {};
  return res;
}

std::optional<raft::member_change>
repairing_change(std::span<const node* const> all, const node& who) {
  for (const auto& x : who.core().shared().quorum().members()) {
    if (is_lost(all, x.id))
      return {{change_kind::remove, x.id}};
    if (x.role == raft::member_role::learner)
      return {{change_kind::promote, x.id}};
  }
  return {};
}

} // namespace jindou::sim
