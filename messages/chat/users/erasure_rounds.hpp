#pragma once

#include "messages/chat/users/erasure_job.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou {

using erasure_job_ptr = std::shared_ptr<const erasure_job>;

/// Says which Raft groups a node must scan for the jobs that hide users, and
/// when it must store the results. Most groups have nothing of a user. So the
/// node collects such rounds, and stores them in one value. Pure.
class erasure_rounds {
public:
  /// The commands for the home of one job.
  struct write {
    erasure_job_ptr job;
    std::vector<command::any> commands;
  };

  /// What `due_writes` must know of the node.
  struct writer {
    node_id node = 0;
    std::function<bool(group_id)> leads;
    /// True if even a job that has further groups to scan stores its rounds.
    bool writes_all = false;
  };

  /// The data groups are numbered from 1 to `groups`.
  explicit erasure_rounds(group_id groups) : groups_(groups) {
    // nop
  }

  /// Shape: `all` was read after the last call of `note_saved`.
  void set_jobs(const std::vector<erasure_job_ptr>& all);

  /// Returns null unless the job is hiding.
  erasure_job_ptr find(const std::string& name) const;

  /// Returns the jobs that need a scan of `group`, the oldest first.
  std::vector<erasure_job_ptr> jobs_for(group_id group) const;

  /// Ends the round after `x.rounds` in a group.
  void finish(const std::string& name, group_id group, erasure_part x);

  /// It forgets the results of the groups that the node does not lead, because
  /// their new leaders scan them again.
  std::vector<write> due_writes(const writer& by);

  /// Call it when the commands of a `write` are applied, before any `finish`.
  void note_saved(const std::string& name);

private:
  using part_map = std::map<group_id, erasure_part>;

  struct job_state {
    erasure_job_ptr job;
    std::uint32_t round = 0;
    part_map unsaved = {};
    /// The results that `job` is too old to show.
    part_map saved = {};

    bool needs(group_id group) const;
  };

  bool is_due(const job_state& x, const writer& by) const;
  static write write_of(const job_state& x, const writer& by);

  group_id groups_;
  std::map<std::string, job_state> jobs_;
};

} // namespace jindou
