#pragma once

#include <atomic>
#include <cstdint>

namespace jindou::scheduling {

/// Shows other threads whether an actor makes progress. The actor cannot report
/// that it hangs. Thread-safe, without a lock.
class run_progress {
public:
  struct sample {
    /// True if the actor is in a run that should make progress.
    bool is_due = false;
    /// Increases with each run, and with each `note_progress` in one.
    std::uint64_t steps = 0;
  };

  /// Marks one run of the actor on this thread, for as long as it exists.
  class run {
  public:
    /// `of` is null for an actor that nobody watches.
    explicit run(run_progress* of);
    run(const run&) = delete;
    run& operator=(const run&) = delete;
    ~run();
  };

  sample read() const {
    return {running_ != 0 && !is_exempt_, steps_};
  }

private:
  friend void note_progress();
  friend void exempt_this_run();

  /// The next run can begin on another thread before the last one has ended.
  std::atomic<std::uint32_t> running_{0};
  std::atomic<std::uint64_t> steps_{0};
  std::atomic<bool> is_exempt_{false};
};

/// Says that the running actor does not hang. A handler that can take many
/// seconds calls it after each small part of its work.
void note_progress();

/// Says that the rest of the current run can take any time.
void exempt_this_run();

} // namespace jindou::scheduling
