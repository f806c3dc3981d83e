#include "actors/inspection/alerts/cluster/upgrade_state.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

using member = raft_snapshot::member;

feature_level lowest_level(const raft_snapshot& x) {
  feature_level res = 0;
  for (const auto& group : x.groups)
    if (group.role != "aside" && !group.members.empty())
      res = res == 0 ? group.level : std::min(res, group.level);
  return res;
}

bool runs_old_program(const member& x) {
  return x.alive && !x.is_upgraded();
}

bool is_missing(const member& x) {
  return !x.alive && x.is_expected();
}

/// Sets the next step for a cluster that waits for `upgrade finalize`.
void choose_upgrade_step(upgrade_state& to, const std::vector<member>& all) {
  auto down = std::ranges::find_if(all, is_missing);
  if (auto old = std::ranges::find_if(all, runs_old_program);
      old != all.end()) {
    to.step = "upgrade_node";
    to.step_node = old->listed.node();
    to.next = fmt::format(
      "Upgrade node {0} when `member can-stop {0}` says yes", to.step_node);
  } else if (down == all.end()) {
    to.step = "finalize";
    to.next = "Run `upgrade finalize`, after which no node can go back to the "
              "previous release";
  } else {
    to.step = "start_node";
    to.step_node = down->listed.node();
    to.next = fmt::format("Start node {} with the new program", to.step_node);
    if (std::ranges::count_if(all, is_missing) == 1 && all.size() > 2)
      to.next += fmt::format(" and run `upgrade finalize`, or run `upgrade "
                             "finalize --without {}` if its data is lost",
                             to.step_node);
  }
}

} // namespace

upgrade_state upgrade_state_of(const raft_snapshot& x) {
  upgrade_state res{lowest_level(x)};
  res.finalized = res.level >= newest_feature_level && !x.awaits_finalize();
  if (res.finalized) {
    res.next = "There is nothing to do";
  } else if (res.level == 0) {
    res.step = "join";
    res.next = "Wait until this node has joined the Raft groups";
  } else if (!x.awaits_finalize()) {
    res.step = "finalizing";
    res.next = "Wait, because finalizing is in progress";
  } else {
    choose_upgrade_step(res, x.members);
    auto alive = std::ranges::count(x.members, true, &member::alive);
    res.due = alive > std::ranges::count_if(x.members, is_missing)
              && std::ranges::none_of(x.members, runs_old_program);
  }
  return res;
}

} // namespace jindou::actors::inspection
