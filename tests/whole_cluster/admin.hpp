#pragma once

#include "tests/whole_cluster/member_job.hpp"
#include "tests/whole_cluster/site.hpp"

#include <deque>
#include <functional>

namespace jindou::whole {

/// The simulated operator. It carries out one job on a random member, step by
/// step, and repeats each member command until it succeeds.
class admin {
public:
  admin(timeline& time, const profile& drawn, site& nodes);

  /// Prepares the Raft logs and schedules `job`. Returns false if the cluster
  /// does not commit the entries for the preparation.
  bool begin(member_job job);

  bool is_done() const {
    return steps_.empty();
  }

private:
  /// A step is called repeatedly until it returns true.
  using step = std::function<bool()>;

  bool pad_log(group_id group);
  void plan_replace();
  void plan_rebuild();
  void plan_remove_and_add();
  void plan_join(member_request::what how);
  void then(std::function<void()> action);
  void then_wait(nanos most);
  void then_run(member_request::what kind);
  member& other_node() const;
  void work();

  timeline& time_;
  const profile& drawn_;
  site& nodes_;
  node_id target_ = 0;
  std::deque<step> steps_;
};

} // namespace jindou::whole
