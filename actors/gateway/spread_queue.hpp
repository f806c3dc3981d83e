#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Spreads items evenly over a time. Pure.
/// Units: milliseconds of the steady clock.
template <class T>
class spread_queue {
public:
  /// Items become due only at multiples of this, so that they share wake-ups.
  static constexpr std::int64_t step_ms = 4;

  /// The first item is due at once, and the last one before `now + duration`.
  void add(std::vector<T> all, std::int64_t now, std::int64_t duration) {
    const auto count = std::ssize(all);
    for (std::int64_t i = 0; i < count; ++i) {
      const auto time = now + (duration * i / count);
      due_[time - (time % step_ms)].push_back(std::move(all[i]));
    }
  }

  /// Removes and returns the items that are due.
  std::vector<T> take(std::int64_t now) {
    std::vector<T> res;
    for (; wait_ms(now) == 0; due_.erase(due_.begin()))
      std::ranges::move(due_.begin()->second, std::back_inserter(res));
    return res;
  }

  /// Returns the time until the next item is due, or -1 if there is none.
  int wait_ms(std::int64_t now) const {
    if (due_.empty())
      return -1;
    return static_cast<int>(
      std::max<std::int64_t>(due_.begin()->first - now, 0));
  }

private:
  std::map<std::int64_t, std::vector<T>> due_;
};

} // namespace jindou::actors
