#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/retention/retention_options.hpp"
#include "storage/chat/history/retention/eraser.hpp"
#include "storage/chat/history/retention/erasure_horizon.hpp"
#include "storage/cut_work.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace jindou::app {

/// Erases the data of removed messages from this node's store. It sends the
/// steps of a `storage::eraser` to the log writer, one at a time, at the speed
/// that `retention.rate` or `retention.delete-rate` allows. Erasure is not
/// replicated: every node runs its own.
class erasure_runner {
public:
  using clock = std::chrono::steady_clock;

  /// `pause` is the time between the end of one sweep over the store and the
  /// start of the next.
  erasure_runner(actors::service_context& context,
                 const retention_options& options, clock::duration pause);

  /// Runs the next step if it is due. Returns the time at which to call again.
  /// It also wakes the service when a step has become durable.
  clock::time_point turn();

private:
  clock::time_point step(clock::time_point now);
  bool waits_for_backup_log(clock::time_point now);
  void observe();
  std::int64_t caught_up_to_ms();
  actors::waiting<void> pass_barrier(std::int64_t now_ms);
  void send(storage::cut_work work);

  const retention_options& options_;
  actors::service_context& context_;
  storage::connection& db_;
  storage::eraser eraser_;
  storage::erasure_horizon horizon_;
  clock::duration pause_;
  clock::time_point due_ = context_.now() + pause_;
  clock::time_point observe_at_ = context_.now();
  clock::time_point barrier_at_ = context_.now();
  /// The start of the last read barrier that has succeeded.
  /// Units: ms since 1970.
  std::int64_t barrier_passed_ms_ = 0;
  /// The time before which the current sweep erases all removals, or 0 if there
  /// is no such time. Empty between sweeps. Units: ms since 1970.
  std::optional<std::int64_t> sweeps_to_ms_;
  /// What the backup log must have before the sweep deletes its first row, and
  /// the end of the wait for that. The ticket is 0 until the rows are known.
  storage::backup_log::entry_queue::ticket backup_ticket_ = 0;
  clock::time_point backup_deadline_;
};

} // namespace jindou::app
