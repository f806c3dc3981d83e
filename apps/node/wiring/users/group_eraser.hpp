#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/users/scans/removal_step.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::app {

/// Does this node's share of the jobs that erase groups, within the service of
/// `user_eraser`. A customer has hundreds of groups, so no job stores its
/// progress. Instead, the leader of its home scans all Raft groups, once for
/// all its jobs. A new leader begins again.
class group_eraser {
public:
  group_eraser(actors::service_context& context, const erasure_options& options)
      : context_(context), options_(options) {
    // nop
  }

  /// Starts the work if there may be a new job. Call it regularly.
  void look();

private:
  using clock = std::chrono::steady_clock;
  using job_list = std::vector<erasure_job>;
  using outcome = actors::waiting<result<void>>;

  actors::waiting<void> work();
  outcome refresh();
  bool is_mine(const erasure_job& x) const;

  actors::waiting<void> hide(job_list batch);
  actors::waiting<bool> run_round(job_list& batch, bool is_first);
  actors::waiting<result<bool>> scan(const job_list& batch, group_id group,
                                     bool is_first);
  outcome carry_out(actors::node_call& call, const storage::removal_step& x,
                    group_id group);
  outcome end_hiding(const job_list& batch);

  outcome note_applied();
  outcome confirm_and_end();
  actors::waiting<void> pause_after_failure(std::string_view why);

  actors::service_context& context_;
  const erasure_options& options_;
  /// Any wait can replace the jobs.
  job_list jobs_;
  /// The names of those that are hiding.
  std::set<std::string> hiding_;
  /// When this node had applied all commands of a job. Units: ms since 1970.
  std::map<std::string, std::int64_t> applied_ms_;
  /// The sum of the applied indexes of all groups when there was no job.
  std::optional<std::uint64_t> applied_sum_;
  clock::time_point refresh_at_;
  clock::time_point warn_at_;
  bool works_ = false;
  bool hides_ = false;
};

} // namespace jindou::app
