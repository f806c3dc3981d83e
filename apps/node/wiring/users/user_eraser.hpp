#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"
#include "apps/node/wiring/users/group_eraser.hpp"
#include "apps/node/wiring/users/user_scanner.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// Does this node's share of all jobs that erase users. It scans the groups
/// that the node leads, and confirms when the node's own files are clean. The
/// progress is in the log, so another node can continue at any time.
class user_eraser final : public actors::service {
public:
  using clock = std::chrono::steady_clock;

  user_eraser(actors::service_context& context, erasure_options options)
      : context_(context), options_(std::move(options)) {
    // nop
  }

  actors::waiting<void> run() override;

private:
  using job_list = std::vector<erasure_job_ptr>;
  using outcome = actors::waiting<result<void>>;
  using job_step = outcome (user_eraser::*)(const erasure_job&);

  /// What this node remembers of a job.
  struct local_work {
    /// Empty if this node has not seen the job while it named the user.
    std::string uid;
    /// When this node had applied all commands of the job, or 0.
    /// Units: ms since 1970.
    std::int64_t applied_ms = 0;
    /// When no forward of a revoked file can be running any more.
    std::optional<clock::time_point> forwards_end_at;
  };

  /// The jobs that have work for this node besides the scans, by that work.
  struct due_jobs {
    job_list hidden;
    job_list leftover;
    job_list with_files;
    job_list unconfirmed;
    /// The key is the home.
    std::map<group_id, job_list> confirmed;
  };

  actors::waiting<clock::time_point> turn();
  actors::waiting<void> refresh();
  actors::waiting<result<std::vector<named_value>>> read_jobs();
  void note_new_jobs();
  due_jobs find_due_jobs();
  void add_if_due(const erasure_job_ptr& job, due_jobs& to);
  actors::waiting<void> advance_jobs();
  actors::waiting<void> run_for(const job_list& all, job_step step);
  void fail(const job_list& all, errc why);
  outcome end_hiding(const erasure_job& job);
  outcome remove_leftover(const erasure_job& job);
  outcome scan_files_again(const erasure_job& job);
  outcome note_applied(const job_list& all);
  actors::waiting<void> confirm_erased(job_list all);
  outcome confirm(const erasure_job& job);
  void erase_events(const job_list& all);
  actors::waiting<void> end_jobs(group_id home, const job_list& all);
  outcome end_job(const erasure_job& job);
  actors::waiting<result<std::vector<named_value>>>
  read_values(std::string_view prefix, group_id group);

  actors::service_context& context_;
  erasure_options options_;
  group_eraser of_groups_{context_, options_};
  job_failures failures_{context_, options_};
  user_scanner scanner_{context_, options_, failures_};
  job_list jobs_;
  std::map<std::string, local_work> work_;
  clock::time_point refresh_at_;
  /// The sum of the applied indexes of all groups at the last refresh.
  std::optional<std::uint64_t> applied_sum_;
};

} // namespace jindou::app
