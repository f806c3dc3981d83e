#pragma once

#include "apps/node/retention/retention_runner.hpp"
#include "storage/cut_work.hpp"
#include "storage/retention/eraser.hpp"

#include <chrono>
#include <memory>

namespace jindou::app {

/// Erases the data of removed messages from this node's store. It sends the
/// steps of a `storage::eraser` to the log writer, one at a time, at the speed
/// that `retention.rate` allows. Erasure is not replicated: every node runs its
/// own.
class erasure_runner {
public:
  using clock = std::chrono::steady_clock;

  /// `pause` is the time between the end of one sweep over the store and the
  /// start of the next.
  erasure_runner(storage::connection& db, const retention_options& options,
                 clock::duration pause);

  /// Runs the next step if it is due. Returns the time at which to call again.
  clock::time_point turn();

private:
  clock::duration step();

  const retention_options& options_;
  storage::eraser eraser_;
  clock::duration pause_;
  clock::time_point due_ = clock::now() + pause_;
  /// The wall-clock time at which the current erasure pass over the store
  /// started. Zero between passes.
  std::chrono::system_clock::duration begun_{};
  /// True if the store was rejecting writes when the current erasure pass
  /// started. Removals of messages then reach the store late, because state
  /// checkpoints are delayed. So the pass can miss removed messages of any age.
  bool checkpoints_blocked_ = false;
  /// The erasure step that the log writer is writing to disk. The pointer
  /// expires when the step is durable, and only then can the next step start.
  std::weak_ptr<storage::cut_work> writing_;
};

} // namespace jindou::app
