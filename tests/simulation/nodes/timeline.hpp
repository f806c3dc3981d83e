#pragma once

#include "tests/simulation/nodes/plan.hpp"
#include "tests/simulation/profile.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::sim::nodes {

constexpr millis never = millis{1} << 36;

/// The names of the rare situations that simulated runs have reached.
using situations = std::set<std::string_view>;

/// The virtual clock, timers, random numbers and event log that all parts of a
/// simulated run share.
class timeline {
public:
  /// The id of a timer. A timer is either scheduled for one time or not
  /// scheduled.
  using timer = std::size_t;

  timeline(std::uint64_t seed, nodes::plan with, bool verbose);

  millis now() const {
    return now_;
  }

  /// Creates a timer that runs `action`. The action is postponed while
  /// `*held_until` is in the future.
  /// Shape: must be called before the first call of `pass`.
  timer add(std::function<void()> action, const millis* held_until = nullptr);

  /// Schedules the timer `x` for `time`, unless it is already scheduled
  /// earlier.
  void at(millis time, timer x);

  /// Schedules the timer `x` after a random delay of at most `most`, unless it
  /// is already scheduled earlier.
  void within(millis most, timer x) {
    at(now_ + (most == 0 ? 0 : chance.between(0, most)), x);
  }

  /// Advances the clock by `time` and runs the timers that become due. Timers
  /// with equal times run in the order in which they were scheduled.
  void pass(millis time);

  /// Adds an event to the log that a failure prints.
  /// Shape: `text` is a string literal with one `#` for each number.
  void note(node_id node, const char* text,
            std::array<std::uint64_t, 4> numbers = {});

  void mark(std::string_view situation, bool reached = true) {
    if (reached)
      seen.insert(situation);
  }

  /// Mixes `x` into the hash that `trace` returns.
  void witness(std::uint64_t x) {
    trace_ = mix(trace_ ^ x);
  }

  /// Returns a hash of all steps, events and frames. The same seed must give
  /// the same hash.
  std::uint64_t trace() const {
    return trace_;
  }

  std::uint64_t steps() const {
    return steps_;
  }

  /// Returns the most recent events as text, one per line.
  std::string last_events() const;

  dice chance;
  nodes::plan plan;
  situations seen;

private:
  struct action {
    std::function<void()> run;
    const millis* held_until;
  };

  struct event {
    millis time = 0;
    node_id node = 0;
    const char* text = nullptr;
    std::array<std::uint64_t, 4> numbers{};

    std::string line() const;
  };

  bool verbose_;
  millis now_ = 0;
  std::vector<action> actions_;
  // The due time of each timer. The low bits hold a serial number that orders
  // timers with equal times.
  std::vector<std::uint64_t> due_;
  std::array<event, 64> events_; // A ring buffer of the most recent events.
  std::uint64_t serial_ = 0, steps_ = 0, noted_ = 0, trace_ = 0;
};

} // namespace jindou::sim::nodes
