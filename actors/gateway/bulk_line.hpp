#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <deque>
#include <optional>
#include <utility>

namespace jindou::actors {

/// Lets the sessions of one io thread that send all the time, or faster than
/// they are served, have only so many SENDs under way together, so that what
/// they send waits in their sockets and not in front of the SENDs of others.
/// They take turns, each with all it has: long batches cost less than a few
/// SENDs of everybody. While nobody else sends there is nobody to protect, and
/// their window is wide.
template <class Session>
class bulk_line {
public:
  /// A session goes on when so many SENDs fit into the window.
  static constexpr std::size_t batch = 16;

  /// SENDs that may be under way together.
  struct bounds {
    std::size_t beside_others = 0;
    std::size_t alone = 0;
  };

  /// The bounds of one of `threads` lines. Beside others floods have a 64th of
  /// the node's window, 32 by default: fewer cost them much and spare others
  /// nothing, more are felt (docs/design/performance-design.md).
  static bounds bounds_of(std::size_t node_window, std::size_t bulk_window,
                          std::size_t threads) {
    auto part
      = [threads](std::size_t n) { return (n + threads - 1) / threads; };
    auto narrow = std::max(node_window / 64, 2 * batch);
    return {part(std::min(narrow, bulk_window)), part(node_window)};
  }

  explicit bulk_line(bounds x) {
    change(x);
  }

  // -- any thread -------------------------------------------------------------

  /// `n` SENDs are answered. True: somebody waits and may go on now.
  bool give(std::size_t n) {
    under_way_ -= n;
    return waiting_ > 0 && fits_batch();
  }

  // -- io thread --------------------------------------------------------------

  /// Goes by other bounds from now on.
  void change(bounds x) {
    beside_others_ = x.beside_others;
    alone_ = std::max(x.alone, x.beside_others);
  }

  /// Whether nobody waits.
  bool empty() const {
    return waiting_ == 0;
  }

  /// Whether others send by now, who are to be protected.
  void protect_others(bool there) {
    has_others_ = there;
  }

  /// Returns how many of `wanted` SENDs may be handed over; 0: wait. `my_turn`:
  /// the session was `next`; others pass nobody who waits.
  std::size_t admits(std::size_t wanted, bool my_turn = false) const {
    if (!my_turn && !empty())
      return 0;
    auto n = free();
    return n >= std::min({wanted, batch, most()}) ? std::min(wanted, n) : 0;
  }

  void take(std::size_t n) {
    under_way_ += n;
    taken_[turn_] += n;
  }

  /// Puts a session behind all others that wait and have as `little` to send,
  /// or as much. False: a batch fits by now, it need not wait.
  bool wait(Session who, bool little = false) {
    auto& line = lines_[little ? 1 : 0];
    line.push_back(std::move(who));
    if (++waiting_ > 1 || !fits_batch()) // looked at last: answers come
      return true;
    line.pop_back();
    waiting_ = 0;
    return false;
  }

  /// Returns whose turn it is, if a batch fits. Who has little to send
  /// would wait long behind floods, which have much at every turn: both kinds
  /// get as many SENDs, and within a kind goes who waits longest.
  std::optional<Session> next() {
    if (empty() || !fits_batch())
      return {};
    if (lines_[0].empty() || lines_[1].empty())
      taken_ = {};
    turn_ = lines_[0].empty() || (!lines_[1].empty() && taken_[1] <= taken_[0]);
    auto& line = lines_[turn_];
    std::optional<Session> res{std::move(line.front())};
    line.pop_front();
    --waiting_;
    return res;
  }

  /// Lets go of all who wait.
  void clear() {
    waiting_ = 0;
    for (auto& line : lines_)
      std::deque<Session>{}.swap(line);
  }

private:
  std::size_t most() const {
    return has_others_ ? beside_others_ : alone_;
  }

  std::size_t free() const {
    auto n = most();
    return n - std::min(n, under_way_.load());
  }

  bool fits_batch() const {
    return free() >= std::min(batch, most());
  }

  std::atomic<std::size_t> beside_others_{0};
  std::atomic<std::size_t> alone_{0};
  std::atomic<bool> has_others_{false};
  std::atomic<std::size_t> under_way_{0};
  std::atomic<std::size_t> waiting_{0};

  // io thread only; [1]: of those with little to send
  std::array<std::deque<Session>, 2> lines_;
  std::array<std::size_t, 2> taken_{}; // SENDs since both kinds wait
  std::size_t turn_ = 0;
};

} // namespace jindou::actors
