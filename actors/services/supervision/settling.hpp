#pragma once

// How a part of the node waits until it has done its work up to now. The shell
// command `settle` asks the parts in the order in which work flows.

#include "actors/node_api/node_call.hpp"
#include "actors/services/supervision/open_work.hpp"
#include "messages/log/entries/record.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace jindou::actors {

struct settle_goal {
  std::chrono::steady_clock::time_point deadline;
  /// The applied index of each Raft group, which a feed must pass.
  std::map<group_id, record::log_index> applied = {};
};

struct settle_result {
  /// What was not done at the deadline, or "".
  std::string lag;
  /// What further work of the part waits for, such as a timer, or "".
  std::string postponed = {};
};

/// One such wait. A part notes a position of its work, waits until it has
/// passed it, and repeats that for its next queue. It never waits for a queue
/// to be empty, because on a busy node that does not happen.
///
/// It polls, so that the work itself needs no code to notify anybody.
class settling {
public:
  using condition = std::function<bool()>;

  /// `wake` makes the part take its next step at once.
  settling(std::shared_ptr<loop_gate> loop, settle_goal goal,
           std::function<void()> wake = {});

  /// Waits until `passed` is true. It also ends when `paused` is true, because
  /// the work then waits for a timer. At the deadline, `lag` becomes the
  /// result, and all further waits end at once.
  waiting<void> until(std::string lag, condition passed, condition paused = {});

  /// Waits for the pieces of `work` that are open now.
  waiting<void> until_ended(std::string lag, const open_work& work,
                            condition paused = {});

  /// Waits until `count` has risen by `n`.
  waiting<void> until_risen(std::string lag, const std::uint64_t& count,
                            std::uint64_t n = 1);

  /// Waits until a queue has no item left that is due now. `late_ms` returns
  /// for how long its oldest due item has waited, or 0.
  waiting<void> until_taken(std::string lag,
                            std::function<std::int64_t()> late_ms);

  /// Treats the work of all further waits as paused while `is_down` is true.
  void pause_while(condition is_down) {
    is_down_ = std::move(is_down);
  }

  /// With `has_some`, reports work that waits for `cause`. The first cause
  /// stays.
  void note_postponed(bool has_some, std::string cause) {
    if (has_some && result_.postponed.empty())
      result_.postponed = std::move(cause);
  }

  /// Returns 0 for a group that this node cannot read.
  record::log_index applied_in(group_id group) const;

  const settle_result& result() const {
    return result_;
  }

private:
  std::shared_ptr<loop_gate> loop_;
  settle_goal goal_;
  std::function<void()> wake_;
  condition is_down_;
  settle_result result_;
};

} // namespace jindou::actors
