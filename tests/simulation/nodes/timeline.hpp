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

/// Names of the rare situations that worlds have got into.
using situations = std::set<std::string_view>;

/// What all parts of a world share: time, chance, and what has happened.
class timeline {
public:
  /// Names an action that is due at one time, or not at all.
  using timer = std::size_t;

  timeline(std::uint64_t seed, nodes::plan with, bool verbose);

  millis now() const {
    return now_;
  }

  /// Makes a timer whose action waits while `*held_until` is in the future.
  /// Shape: called before time passes.
  timer add(std::function<void()> action, const millis* held_until = nullptr);

  /// Makes a timer due at that time, unless it is due earlier.
  void at(millis time, timer x);

  /// Likewise, at a time by chance.
  void within(millis most, timer x) {
    at(now_ + (most == 0 ? 0 : chance.between(0, most)), x);
  }

  /// Runs what is due; at one time in the order in which it became so.
  void pass(millis time);

  /// Notes an event. Shape: `text` is a literal with a `#` for each number.
  void note(node_id node, const char* text,
            std::array<std::uint64_t, 4> numbers = {});

  void mark(std::string_view situation, bool reached = true) {
    if (reached)
      seen.insert(situation);
  }

  /// Makes a value part of the trace.
  void witness(std::uint64_t x) {
    trace_ = mix(trace_ ^ x);
  }

  /// Of all steps, events and frames: equal for equal seeds.
  std::uint64_t trace() const {
    return trace_;
  }

  std::uint64_t steps() const {
    return steps_;
  }

  /// One on each line.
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
  std::vector<std::uint64_t> due_; // by timer: time, then a serial number
  std::array<event, 64> events_;   // a ring
  std::uint64_t serial_ = 0, steps_ = 0, noted_ = 0, trace_ = 0;
};

} // namespace jindou::sim::nodes
