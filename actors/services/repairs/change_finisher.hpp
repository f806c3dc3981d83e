#pragma once

#include "actors/node_api/repair_pass.hpp"
#include "actors/services/supervision/service.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstdint>
#include <deque>
#include <map>

namespace jindou::actors {

/// Finishes interrupted changes in the Raft groups that this node leads.
class change_finisher final : public service {
public:
  change_finisher(service_context& context, metrics_ptr stats);

  waiting<void> run() override;

private:
  waiting<void> run_round();
  waiting<bool> step(repair_pass& pass, node_call& call);
  bool needs_check(group_id group);
  waiting<bool> check(node_call& call, group_id group);
  waiting<bool> return_chats(node_call& call, group_id group,
                             reversed_chats due);
  waiting<bool> continue_sweeps(node_call& call);

  service_context& context_;
  metrics_ptr stats_;
  /// How far this node had applied the groups in the latest rounds.
  std::deque<group_positions> rounds_;
  /// For each group, the log index up to which it has no pending changes.
  std::map<group_id, std::uint64_t> checked_;
  std::map<group_id, repair_pass> sweeps_;
  group_id last_swept_ = 0;
};

} // namespace jindou::actors
