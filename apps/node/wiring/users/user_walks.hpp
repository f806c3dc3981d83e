#pragma once

#include "apps/node/wiring/users/job_failures.hpp"
#include "messages/chat/users/erasure_rounds.hpp"
#include "storage/chat/users/scans/user_removal.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::app {

/// Removes what the scans have found. A *walk* is one round of one job in one
/// Raft group. The walks share their waits for the log, so many small users
/// take little longer than one.
class user_walks {
public:
  using clock = std::chrono::steady_clock;

  user_walks(actors::service_context& context, const erasure_options& options,
             erasure_rounds& rounds, job_failures& failures)
      : context_(context),
        options_(options),
        rounds_(rounds),
        failures_(failures) {
    // nop
  }

  /// `removal` is null if the group has nothing of the user.
  /// Shape: the job has no walk.
  void add(const erasure_job_ptr& job, group_id group,
           std::unique_ptr<storage::user_removal> removal);

  bool has(const erasure_job& job) const {
    return walks_.contains(job.name);
  }

  /// True while the next scan should wait for some walks.
  bool delays_scans() const;

  /// Drops the walks that another leader has taken over.
  void drop_obsolete();

  /// Removes some rows. Returns when it can remove more, or nothing if no walk
  /// is ready for that.
  actors::waiting<std::optional<clock::time_point>> remove_some();

  /// Passes the finished walks to `rounds`. Returns false if there were none.
  actors::waiting<bool> end_finished();

private:
  struct walk {
    erasure_job_ptr job;
    group_id group = 0;
    erasure_part part;
    /// Null from when it has returned its last step.
    std::unique_ptr<storage::user_removal> removal;
    clock::time_point added;
    clock::time_point reported;
    bool has_begun = false;
    bool is_cancelled = false;
    /// The step whose commands are not known to be applied yet.
    std::optional<storage::removal_step> step = {};

    bool is_finished() const {
      return !removal && !step;
    }

    /// False if another leader has finished this round meanwhile.
    bool belongs_to(const erasure_job& x) const {
      return x.is_hiding() && x.part_of(group).rounds == part.rounds;
    }
  };

  using outcome = actors::waiting<result<void>>;

  bool is_recent(const walk& x) const;
  std::vector<walk*> ready_walks();
  std::vector<walk*> choose_steps(storage::removal_step& sum);
  void read_step(walk& x);
  outcome run_step(walk& x);
  outcome carry_out(walk& x);
  actors::waiting<result<bool>> publish(group_id group,
                                        const std::vector<walk*>& all);

  actors::service_context& context_;
  const erasure_options& options_;
  erasure_rounds& rounds_;
  job_failures& failures_;
  /// The key is the name of the job.
  std::map<std::string, walk> walks_;
  /// The walks take turns. This one has had the last.
  std::string last_;
  clock::time_point remove_at_;
};

} // namespace jindou::app
