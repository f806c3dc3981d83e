#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Counts the logins that are in progress. Pure.
///
/// A login stops counting at the second tick after its start. By then it
/// probably waits for something other than the processor, such as a Raft group
/// without a leader, and must not keep other users out.
class login_window {
public:
  /// Identifies the tick in which a login began. 0 stands for no login.
  using ticket = std::uint32_t;

  /// Counts a login until `end` is called with the result.
  ticket begin() {
    ++current_;
    return tick_;
  }

  /// Stops counting a login. Does nothing if it no longer counts.
  void end(ticket x) {
    if (x == tick_)
      --current_;
    else if (x == tick_ - 1)
      --previous_;
  }

  /// Must be called periodically.
  void on_tick() {
    ++tick_;
    previous_ = std::exchange(current_, 0);
  }

  /// Returns the number of logins that count.
  std::size_t size() const {
    return current_ + previous_;
  }

private:
  ticket tick_ = 2; // Neither this tick nor the previous one is 0.
  std::size_t current_ = 0;
  std::size_t previous_ = 0;
};

/// The connections that wait for the start of their login. Pure.
/// Units: times are milliseconds of the steady clock.
template <class Connection>
class login_queue {
public:
  /// Adds a connection. The limit on connections also limits this queue.
  void push(Connection x, std::int64_t now_ms) {
    waiting_.push_back({std::move(x), now_ms});
  }

  /// Takes the oldest connection. If not all can be admitted in time, it takes
  /// the newest, whose client has the most time left to complete the login.
  std::optional<Connection> pop() {
    if (waiting_.empty())
      return std::nullopt;
    ++admitted_;
    if (!overloaded_)
      return pop_oldest();
    auto newest = std::move(waiting_.back().connection);
    waiting_.pop_back();
    return newest;
  }

  /// Takes the connections that must be rejected. Must be called periodically.
  ///
  /// These are the connections that have waited for `wait_ms_max`, and some
  /// that will not be admitted by then at the current rate. Clients retry after
  /// a fixed delay. Rejecting them all at their deadline would leave the node
  /// idle for that delay, and rejecting them all at once would multiply their
  /// attempts. So one is rejected early for each that was admitted. They then
  /// return at the rate at which the node can serve them.
  std::vector<Connection> take_rejected(std::int64_t now_ms,
                                        std::int64_t wait_ms_max) {
    const auto elapsed_ms = now_ms - std::exchange(checked_ms_, now_ms);
    const auto admitted = std::exchange(admitted_, 0);
    std::vector<Connection> res;
    overloaded_ = false;
    while (!waiting_.empty()) {
      const auto waited_ms = now_ms - waiting_.front().since_ms;
      const auto left_ms = wait_ms_max - waited_ms;
      // The rate shows the capacity only if the queue was never empty.
      overloaded_ = waited_ms >= elapsed_ms
                    && std::ssize(waiting_) * elapsed_ms > admitted * left_ms;
      if (left_ms > 0 && (!overloaded_ || std::ssize(res) >= admitted))
        break;
      res.push_back(pop_oldest());
    }
    return res;
  }

  /// True if no connection waits.
  bool empty() const {
    return waiting_.empty();
  }

private:
  struct entry {
    Connection connection;
    std::int64_t since_ms = 0;
  };

  Connection pop_oldest() {
    auto oldest = std::move(waiting_.front().connection);
    waiting_.pop_front();
    return oldest;
  }

  std::deque<entry> waiting_;
  std::int64_t checked_ms_ = 0;
  std::int64_t admitted_ = 0; // Since `checked_ms_`.
  bool overloaded_ = false;
};

} // namespace jindou::actors
