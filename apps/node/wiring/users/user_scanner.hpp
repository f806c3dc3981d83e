#pragma once

#include "apps/node/wiring/users/user_walks.hpp"
#include "storage/chat/users/scans/user_finder.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <vector>

namespace jindou::app {

/// Hides the users of all jobs in the Raft groups that this node leads. It
/// reads a group once for all of them, and starts a walk only for the users
/// that the group may have.
class user_scanner {
public:
  using clock = std::chrono::steady_clock;

  user_scanner(actors::service_context& context, const erasure_options& options,
               job_failures& failures);

  /// Shape: `all` was read after the last `step`.
  void set_jobs(const std::vector<erasure_job_ptr>& all);

  /// Does a short piece of work. Returns when it has more, or nothing if it
  /// waits for the jobs to change.
  actors::waiting<std::optional<clock::time_point>> step();

  /// True if it has changed the values of a job since `set_jobs`.
  bool has_written() const {
    return has_written_;
  }

private:
  using job_list = std::vector<erasure_job_ptr>;

  job_list jobs_for(group_id group) const;
  actors::waiting<bool> begin_next_scan();
  actors::waiting<result<void>> prepare_scan();
  void continue_scan();
  void add_walks();
  actors::waiting<void> save_rounds();

  actors::service_context& context_;
  const erasure_options& options_;
  job_failures& failures_;
  erasure_rounds rounds_;
  user_walks walks_{context_, options_, rounds_, failures_};
  /// The group that was tried last. The groups take turns, so that a corrupt
  /// one does not keep the others from being scanned.
  group_id group_ = 0;
  std::map<group_id, clock::time_point> retry_at_;
  /// The running scan of `group_`, and its jobs.
  std::optional<storage::user_finder> finder_;
  job_list scanned_;
  clock::time_point read_at_;
  clock::time_point save_all_at_;
  bool has_written_ = false;
};

} // namespace jindou::app
