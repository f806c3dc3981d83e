#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <random>
#include <string>

namespace jindou::whole {

using namespace std::chrono_literals;

/// A duration, or a point in time measured from the start of the run.
using nanos = std::chrono::nanoseconds;
constexpr nanos never = nanos::max();

/// The virtual clock, event queue and random numbers of a run. While a timeline
/// exists, the system's clocks and random sources return its values to this
/// program. See `system_calls.cpp`.
class timeline {
public:
  explicit timeline(std::uint64_t seed);
  timeline(const timeline&) = delete;
  ~timeline();

  /// Returns the timeline of the current run, or null outside of a run.
  static timeline* current();

  /// Returns the virtual time. Each call adds 1 ns, so that timestamps also
  /// order the actions within one event.
  nanos now() {
    return ++now_;
  }

  std::uint64_t below(std::uint64_t n) {
    return random_() % n;
  }

  bool one_in(std::uint64_t n) {
    return below(n) == 0;
  }

  nanos between(nanos least, nanos most);

  void after(nanos delay, std::function<void()> event);

  /// Runs events until `done` returns true. Returns false if that does not
  /// happen within the time `most`.
  bool run_until(const std::function<bool()>& done, nanos most);
  void run_for(nanos time);

  /// Advances all clocks, as if all machines were frozen for `time`. The events
  /// of that time then run late, in their order.
  void leap(nanos time);

  /// Prints a line and mixes it into the trace.
  void note(const std::string& line);

  /// Prints the results of the run, and exits the process. See `live_through`.
  [[noreturn]] void
  end_run(const std::map<std::string, std::string>& violations,
          const std::map<std::string, std::size_t>& counts) const;

  /// The error of the wall clock of the node that is running now.
  nanos skew{};

private:
  std::mt19937_64 random_;
  nanos now_{};
  std::multimap<nanos, std::function<void()>> events_;
  /// A hash of all printed lines and of the times of all events so far.
  std::uint64_t trace_ = 0;
};

} // namespace jindou::whole
