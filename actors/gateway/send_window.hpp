#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>

namespace jindou::actors {

/// Counts the SENDs and SUBs of one session that have no response yet. Only the
/// session's I/O thread adds requests and waits. Any thread can report
/// responses.
class send_window {
public:
  std::size_t size() const {
    return unanswered_;
  }

  /// Counts `n` more open requests. Call it before passing them on, so that no
  /// response can arrive first. `in_bulk` is true if they also count toward the
  /// limit on open requests that all high-rate senders share.
  void add(std::size_t n, bool in_bulk) {
    unanswered_ += n;
    if (in_bulk)
      in_bulk_ += n;
  }

  /// Removes `n` requests that got their response. Returns how many of them
  /// counted toward the limit that all high-rate senders share (`bulk_line`).
  std::size_t answer(std::size_t n) {
    take(unanswered_, n);
    return take(in_bulk_, n);
  }

  /// Records that the session waits until at most `size_max` requests are
  /// without a response. The call does not block. Returns false if there is no
  /// need to wait.
  bool wait_for(std::size_t size_max) {
    goal_ = static_cast<std::int64_t>(size_max);
    // Check the number of open requests only after setting `goal_`, because
    // other threads can report responses at any time.
    if (!has_waited_enough())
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
