#include "cluster/member/changes/next_change.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>

namespace jindou::cluster {

namespace {

using change_kind = raft::member_change::what;

bool is_wanted(const node_facts& x) {
  return x.state == member_state::active || x.state == member_state::joining;
}

/// True if the group should remove `m`, which is its replica on node `x`. A
/// lost voter stays until its successor has arrived, so that the operator can
/// still cancel the replacement.
bool is_obsolete(const raft::member& m, const node_facts& x) {
  JINDOU_MUTANT_POINT("removed-still-votes", return false);
  return x.state == member_state::leaving
         || (x.replica != 0 && x.replica != m.id)
         || (m.role == raft::member_role::learner && !is_wanted(x));
}

/// A group of two voters stops if either fails or is slow. So a sole voter
/// promotes nobody until all new members can follow at once.
bool may_promote(std::span<const raft::member> now,
                 std::span<const node_facts> others) {
  auto lags = [](const node_facts& x) {
    return x.state == member_state::awaited
           || (is_wanted(x) && (!x.alive || !x.caught_up || x.copying));
  };
  return std::ranges::count(now, raft::member_role::voter, &raft::member::role)
           > 1
         || std::ranges::none_of(others, lags);
}

/// True if a majority of the voters responds after `gone` is removed.
bool keeps_majority(std::span<const raft::member> now,
                    std::span<const node_facts> others,
                    const raft::member& gone) {
  int surplus = 0;
  for (const auto& m : now) {
    if (m == gone || m.role != raft::member_role::voter)
      continue;
    auto x = std::ranges::find(others, m.node, &node_facts::node);
    surplus += x == others.end() || (x->alive && x->replica == m.id) ? 1 : -1;
  }
  return surplus > 0;
}

} // namespace

std::optional<raft::member_change>
next_change(std::span<const raft::member> now,
            std::span<const node_facts> others) {
  std::optional<raft::member_change> res;
  for (const auto& x : others) {
    auto m = std::ranges::find(now, x.node, &raft::member::node);
    if (m != now.end() && is_obsolete(*m, x)) {
      if (x.lease_expired && keeps_majority(now, others, *m))
        return raft::member_change{change_kind::remove, m->id, m->node};
    } else if (!is_wanted(x) || !x.alive || x.replica == 0) {
      continue;
    } else if (m == now.end()) {
      res = {change_kind::add_learner, x.replica, x.node};
    } else if (!res && m->role == raft::member_role::learner && x.caught_up
               && may_promote(now, others)) {
      res = {change_kind::promote, m->id, m->node};
    }
  }
  return res;
}

} // namespace jindou::cluster
