#pragma once

#include "storage/state/checkpoints/cut_scheduler.hpp"

#include <cstddef>
#include <mutex>
#include <optional>
#include <vector>

namespace jindou::storage {

/// The one schedule of a node's state checkpoints and journal compactions. So
/// several appliers write no more than one does. Replicas are named by their
/// group id, and only the applier of a group seals its work. Thread-safe.
class checkpoint_schedule {
public:
  using time_point = cut_scheduler::time_point;
  using duration = cut_scheduler::duration;

  checkpoint_schedule(std::size_t groups, std::size_t appliers,
                      duration cut_age, duration fold_age);

  /// Records applied entries, which need a state checkpoint.
  void changed(std::size_t i, time_point now, cut_scheduler::entries x);

  /// Records what the replica has to compact.
  void must_compact(std::size_t i, fold_scheduler::load x, time_point now);

  /// Returns the replica whose state checkpoint is due.
  std::optional<std::size_t> due_checkpoint(time_point now);

  /// Records that a state checkpoint is being written. `in_turn` is false for
  /// an early one, which does not delay those of the other replicas.
  void checkpoint_began(std::size_t i, bool in_turn, time_point now);
  void checkpoint_ended(std::size_t i);

  /// Returns the replica whose next compaction step is due. If it is one of
  /// `applier`, the step counts as begun. One step is written at a time. It
  /// builds on the state on disk, so it waits for a state checkpoint.
  std::optional<std::size_t> claim_compaction(std::size_t applier,
                                              time_point now);

  /// `steps_left` has no value if the replica was quarantined or replaced.
  void compaction_ended(std::size_t i, std::optional<std::size_t> steps_left,
                        time_point now);

  /// Drops the work of a replica that was quarantined or replaced.
  void forget(std::size_t i, time_point now);

  /// Returns a time before which nothing is due, or nothing if no work waits.
  std::optional<time_point> next(time_point now);

  /// Returns the number of replicas with unsaved changes.
  std::size_t changed_replicas();

  /// Returns the number of state checkpoints and steps that are being written.
  std::size_t under_way();

private:
  std::mutex mutex_;
  const std::size_t appliers_;
  cut_scheduler checkpoints_;
  fold_scheduler compactions_;
  /// For each replica, whether a state checkpoint is being written.
  std::vector<bool> writing_;
  bool compacting_ = false;
};

} // namespace jindou::storage
