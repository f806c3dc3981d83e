#include "apps/node/replicas/replica_health.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::app {

replica_health::replica_health(
  const storage::start_report& found,
  std::shared_ptr<const storage::store_health> store,
  std::shared_ptr<const storage::damage_list> damage)
    : groups_(found.replicas.size()),
      store_(std::move(store)),
      damage_(std::move(damage)) {
  // nop
}

void replica_health::follow(const cluster::raft_host_options& host,
                            bool in_cluster,
                            std::shared_ptr<const hang_watch> hangs) {
  hangs_ = std::move(hangs);
  status_ = host.status;
  member_ = in_cluster ? host.port : nullptr;
  running_groups_ = host.groups.size();
}

std::string replica_health::not_ready() const {
  auto res = broken();
  if (status_->store_full)
    res += res.empty() ? "disk-full" : "; disk-full";
  return res;
}

std::string replica_health::broken() const {
  if (store_->writing.hanging_s() > 0)
    return "disk-hanging";
  if (auto parts = hangs_->last()->not_ready(); !parts.empty())
    return parts;
  if (!member_
      && status_->ready_groups + status_->aside_groups < running_groups_)
    return "raft: a group has no leader";
  std::string res;
  for (auto group : damaged_groups())
    res += (res.empty() ? "damaged-groups " : ",") + std::to_string(group);
  return res.empty() && member_ ? member_->snapshot()->not_ready : res;
}

std::vector<group_id> replica_health::damaged_groups() const {
  std::vector<group_id> res;
  for (group_id group = 0; group < groups_; ++group)
    if (store_->damaged(group))
      res.push_back(group);
  return res;
}

std::string replica_health::damage() const {
  std::string res;
  for (auto group : damaged_groups())
    res += (res.empty() ? "groups " : ",") + std::to_string(group);
  if (auto rows = damage_->size(); rows != 0)
    res += fmt::format("{}messages: {}, the first is {}",
                       res.empty() ? "" : "; ", rows, damage_->first());
  return res;
}

} // namespace jindou::app
