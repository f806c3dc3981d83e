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

/// Schedules the applier's background writes. A state checkpoint saves the
/// changed state of a replica. Journal compaction moves recent messages into
/// the index of their channel. When it is time for such a write, this class
/// collects the row changes and sends them to the log writer.
class applier_checkpoints {
public:
  applier_checkpoints(applier_actor::pointer self,
                      const applier_options& options, served_replicas& replicas)
      : self_(self), options_(options), replicas_(replicas) {
    // nop
  }

  /// Starts the scheduling.
  /// Shape: `served_replicas::open` has been called, and
  /// `applier_options::report` is still set.
  void start();

  /// Records that entries with so many bytes were applied to the replica `i`,
  /// so it needs a state checkpoint.
  void changed(std::size_t i, std::size_t bytes);

  /// Schedules a journal compaction for the replica `i` although it has no new
  /// state checkpoint. This is needed, for example, for the journal rows that
  /// are loaded at startup.
  void schedule_compaction(std::size_t i);

  /// Starts a state checkpoint early if the replica has many unsaved changes.
  /// Returns false if the replica must stop applying entries until its previous
  /// state checkpoint is durable.
  bool state_checkpoint_if_due(std::size_t i);

  /// Starts a final state checkpoint for the replica's unsaved changes at
  /// shutdown.
  void final_state_checkpoint(std::size_t i);

  /// Asks the log writer to mark a corrupt replica as quarantined in the store.
  void quarantine(std::size_t i);

  /// Must be called when a snapshot has added or replaced the replica `i`. It
  /// forgets the work of the old replica and loads the new one.
  void replaced(std::size_t i);

  /// Handles the log writer's confirmation that `work` is durable. Returns the
  /// index of the affected replica, or nothing if the work is unknown to this
  /// applier.
  std::optional<std::size_t> on_durable(const cut_work& work);

  void on_tick();

  /// Schedules the applier's next tick. No tick is scheduled while there is no
  /// work.
  void plan_tick();

  std::size_t changed_replicas() const {
    return checkpoints_.active();
  }

  std::size_t under_way() const {
    return under_way_.size();
  }

private:
  using clock_type = std::chrono::steady_clock;

  void seal_state_checkpoint(std::size_t i, bool by_age);
  void compact_if_due(clock_type::time_point now);
  bool can_checkpoint(std::size_t i) const;
  void seal_compaction_step(std::size_t i);
  void hand_over(std::size_t i, state_change&& x);
  void forget(std::size_t i);
  void load_next();

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  cut_scheduler checkpoints_{0, {}};
  fold_scheduler compactions_{0, {}};
  std::map<const cut_work*, std::size_t> under_way_;
  bool compaction_under_way_ = false;
  std::size_t next_to_load_ = 0;
  std::uint64_t next_number_ = 1;
  std::optional<clock_type::time_point> next_tick_;
};

} // namespace jindou::storage
