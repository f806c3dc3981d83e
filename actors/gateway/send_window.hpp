#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>

namespace jindou::actors {

/// The SENDs and SUBs of one session that have no answer yet. Its io thread
/// adds and waits, any thread answers.
class send_window {
public:
  std::size_t size() const {
    return unanswered_;
  }

  /// Notes SENDs before they are handed over, so that nobody can answer yet.
  void add(std::size_t n, bool in_bulk) {
    unanswered_ += n;
    if (in_bulk)
      in_bulk_ += n;
  }

  /// Returns how many of the `n` counted in the bulk line.
  std::size_t answer(std::size_t n) {
    take(unanswered_, n);
    return take(in_bulk_, n);
  }

  /// Waits until so few are left. False: there is no need to.
  bool wait_for(std::size_t size_max) {
    goal_ = static_cast<std::int64_t>(size_max);
    if (!has_waited_enough()) // looked at last: answers come meanwhile
      return true;
    stop_waiting();
    return false;
  }

  bool is_waiting() const {
    return goal_ >= 0;
  }

  bool has_waited_enough() const {
    auto goal = goal_.load();
    return goal >= 0 && static_cast<std::int64_t>(size()) <= goal;
  }

  void stop_waiting() {
    goal_ = -1;
  }

private:
  static std::size_t take(std::atomic<std::size_t>& from, std::size_t n) {
    auto before = from.load();
    while (!from.compare_exchange_weak(before, before - std::min(before, n)))
      continue;
    return std::min(before, n);
  }

  std::atomic<std::size_t> unanswered_{0};
  std::atomic<std::size_t> in_bulk_{0};
  std::atomic<std::int64_t> goal_{-1};
};

} // namespace jindou::actors
