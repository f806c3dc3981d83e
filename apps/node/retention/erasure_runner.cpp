#include "apps/node/retention/erasure_runner.hpp"

#include "messages/metrics/counter.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <utility>

namespace jindou::app {

namespace {

/// The number of bytes that one erasure step rewrites. These four pages add
/// about 0.2 ms to a disk flush that SENDs also wait for.
constexpr std::size_t erasure_step_bytes = 32 << 10;

/// Converts the speed limit `retention.rate` from rows per second to bytes per
/// second. Rewriting this many bytes counts as one row.
constexpr std::size_t erasure_bytes_per_row = 512;

} // namespace

erasure_runner::erasure_runner(storage::connection& db,
                               const retention_options& options,
                               clock::duration pause)
    : options_(options), eraser_(db, options.damage.get()), pause_(pause) {
  // nop
}

erasure_runner::clock::time_point erasure_runner::turn() {
  if (auto now = clock::now(); now >= due_)
    due_ = now + (writing_.expired() ? step() : std::chrono::milliseconds{1});
  return due_;
}

/// Runs one erasure step, and returns the time to wait before the next step.
erasure_runner::clock::duration erasure_runner::step() {
  if (begun_.count() == 0) {
    begun_ = std::chrono::system_clock::now().time_since_epoch();
    checkpoints_blocked_ = options_.health->lacks.load() != nullptr;
    eraser_.begin();
  } else if (!eraser_.busy()) {
    // The pass over the store is complete, so report up to which time removed
    // messages are erased. The pass may have missed messages that were removed
    // just before its start, because no state checkpoint had written these
    // removals to the store yet. So report the start time minus two checkpoint
    // intervals.
    auto to = std::exchange(begun_, {}) - 2 * options_.config->storage.cut_age;
    if (!checkpoints_blocked_)
      options_.health->erased_to_ms = whole_ms(to);
    return pause_;
  }
  auto next = eraser_.step(erasure_step_bytes);
  if (!next) {
    if (!passes(next.error().what))
      options_.fatal(next.error());
    begun_ = {};
    return pause_;
  }
  if (!next->change.drops.empty()) {
    auto work = std::make_shared<storage::cut_work>();
    static_cast<storage::state_change&>(*work) = std::move(next->change);
    writing_ = work;
    caf::anon_send(caf::actor_cast<log_writer_actor>(options_.writer),
                   cut_work_ptr{std::move(work)});
  }
  options_.counters->add(counter::rows_erased, next->rows);
  return std::chrono::microseconds{next->bytes * 1'000'000
                                   / erasure_bytes_per_row
                                   / options_.config->retention.rate};
}

} // namespace jindou::app
