#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <random>
#include <string>

namespace jindou::whole {

using namespace std::chrono_literals;

/// A duration, or a moment since the start of the run.
using nanos = std::chrono::nanoseconds;
constexpr nanos never = nanos::max();

/// Virtual time and chance. While one exists, they are what the clocks and the
/// entropy of the system give to this program; see `system_calls.cpp`.
class timeline {
public:
  explicit timeline(std::uint64_t seed);
  timeline(const timeline&) = delete;
  ~timeline();

  /// Null outside of a run.
  static timeline* current();

  /// Never the same twice, so that moments order what happens in one event.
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

  /// False: `done` did not come true within `most`.
  bool run_until(const std::function<bool()>& done, nanos most);
  void run_for(nanos time);

  /// Adds a line to the trace, and prints it.
  void note(const std::string& line);

  /// Stands for all lines and the moments of all events so far.
  std::uint64_t trace() const {
    return trace_;
  }

  /// By which the wall clock of the node that runs is wrong.
  nanos skew{};

private:
  std::mt19937_64 random_;
  nanos now_{};
  std::multimap<nanos, std::function<void()>> events_;
  std::uint64_t trace_ = 0;
};

} // namespace jindou::whole
