#pragma once

#include "storage/cut_work.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/checkpoints/cut_scheduler.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

namespace jindou::storage {

/// Has cuts and folds of the APPLIER sealed when they are due, and hands them
/// to the log writer.
class applier_checkpoints {
public:
  applier_checkpoints(applier_actor::pointer self,
                      const applier_options& options, served_replicas& replicas)
      : self_(self), options_(options), replicas_(replicas) {
    // nop
  }

  /// Shape: the replicas are open.
  void start();

  /// Something was applied to a replica.
  void changed(std::size_t i);

  /// A replica has something to fold that no cut has brought.
  void awaits_fold(std::size_t i);

  /// Cuts early when much waits. False = the replica must wait for its cut.
  bool cut_if_due(std::size_t i);

  /// Cuts what is left of a replica before the end.
  void cut_last(std::size_t i);

  /// Has the store remember that a replica is damaged.
  void set_aside(std::size_t i);

  /// Returns the replica whose work it was, if it is one of ours.
  std::optional<std::size_t> on_durable(const cut_work& work);

  void on_tick();

  /// Sends the applier the next tick: none while there is nothing to do.
  void plan_tick();

  std::size_t to_cut() const {
    return cuts_.active();
  }

  std::size_t under_way() const {
    return under_way_.size();
  }

private:
  using clock_type = std::chrono::steady_clock;

  void cut(std::size_t i, bool in_turn);
  void fold_if_due(clock_type::time_point now);
  bool has_no_cut_under_way(std::size_t i) const;
  void fold(std::size_t i);
  void hand_over(std::size_t i, state_change&& x);
  void forget(std::size_t i);
  void load_next();

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  cut_scheduler cuts_{0, {}};
  fold_scheduler folds_{0, {}};
  std::map<const cut_work*, std::size_t> under_way_;
  bool fold_under_way_ = false;
  std::size_t next_to_load_ = 0;
  std::uint64_t next_number_ = 1;
  std::optional<clock_type::time_point> next_tick_;
};

} // namespace jindou::storage
