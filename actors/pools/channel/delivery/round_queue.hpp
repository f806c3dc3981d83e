#pragma once

#include "messages/pools/push.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>

namespace jindou::actors {

/// The pushes of one chat that wait for its watchers. They leave in rounds, and
/// a connection gets a round with one write. A write costs as much as the bytes
/// of about 30 messages, so larger audiences get fewer rounds. Pure.
class round_queue {
public:
  /// The pause between two rounds, for each watcher. A write takes about 5 µs,
  /// so one chat keeps an I/O thread busy for a fifth of the time.
  static constexpr std::int64_t pause_per_watcher_us = 25;
  static constexpr std::int64_t pause_ms_max = 250;

  /// Beyond this weight, the oldest pushes are skipped.
  static constexpr std::size_t weight_max = 16 << 20;

  /// Returns about the bytes that `x` takes in a connection.
  static std::size_t weight_of(const push_content& x);

  /// Returns the number of the oldest waiting push, and of the next new one.
  std::uint64_t first() const {
    return first_;
  }

  std::uint64_t next() const {
    return first_ + waiting_.size();
  }

  bool empty() const {
    return waiting_.empty();
  }

  /// Returns the earliest time of the next round.
  std::int64_t due_ms() const {
    return due_ms_;
  }

  void add(std::shared_ptr<const push_content> x);

  /// Removes the oldest pushes, up to `limits::push_bytes_max`, and returns
  /// them without their receivers. The queue must not be empty.
  watcher_round take(std::size_t watchers, std::int64_t now_ms);

private:
  std::shared_ptr<const push_content> pop();

  std::deque<std::shared_ptr<const push_content>> waiting_;
  std::size_t weight_ = 0;
  std::uint64_t first_ = 0;
  std::int64_t due_ms_ = 0;
  bool skipped_ = false;
};

} // namespace jindou::actors
