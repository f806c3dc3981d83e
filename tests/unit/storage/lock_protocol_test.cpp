#include "storage/state/applier/lock_protocol.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// Runs the steps of some threads in every order. A step reads and writes one
/// shared cell. A thread is a function, which runs again for each further step:
/// its earlier steps then only return their recorded results.
class step_orders {
public:
  using word = std::uint32_t;
  /// Changes a cell. Returns no value if the thread must wait.
  using operation = std::function<std::optional<word>(word&)>;

  static inline step_orders* current = nullptr;

  step_orders() {
    current = this;
  }

  std::size_t add_cell() {
    now_.cells.push_back(0);
    return now_.cells.size() - 1;
  }

  /// After the one new step of a run, it returns `ending`. That value must let
  /// the thread's function return.
  word step(std::size_t cell, const operation& change, word ending) {
    if (results_ == nullptr) // This step comes before all threads.
      return change(now_.cells.at(cell)).value();
    if (next_ < results_->size())
      return results_->at(next_++);
    if (std::exchange(has_tried_, true))
      return ending;
    const auto res = change(now_.cells.at(cell));
    if (!res)
      return ending;
    results_->push_back(*res);
    return results_->at(next_++);
  }

  /// Returns true if some order leaves a thread waiting forever.
  bool can_get_stuck(const std::vector<std::function<void()>>& threads) {
    now_.results.resize(threads.size());
    for (std::vector open{now_}; !open.empty();) {
      const auto from = std::move(open.back());
      open.pop_back();
      auto waits = false;
      auto moves = false;
      for (std::size_t i = 0; i < threads.size(); ++i) {
        run_next_step(from, i, threads[i]);
        waits = waits || has_tried_;
        if (results_->size() == from.results[i].size())
          continue;
        moves = true;
        if (seen_.insert(now_).second)
          open.push_back(now_);
      }
      if (waits && !moves)
        return true;
    }
    return false;
  }

private:
  struct moment {
    std::vector<word> cells;
    /// For each thread, the results of its steps so far.
    std::vector<std::vector<word>> results;

    auto operator<=>(const moment&) const = default;
  };

  void run_next_step(const moment& from, std::size_t thread,
                     const std::function<void()>& f) {
    now_ = from;
    results_ = &now_.results[thread];
    next_ = 0;
    has_tried_ = false;
    f();
  }

  moment now_;
  std::set<moment> seen_;
  std::vector<word>* results_ = nullptr;
  std::size_t next_ = 0;
  bool has_tried_ = false;
};

/// A mutex, an atomic integer or a mailbox whose operations are steps.
class stepped_cell {
public:
  using word = step_orders::word;

  word exchange(word x) const {
    return step([x](word& in) { return std::exchange(in, x); }, 0);
  }

  word fetch_or(word x) const {
    return step([x](word& in) { return std::exchange(in, in | x); }, 0);
  }

  bool try_lock() const {
    return exchange(1) == 0;
  }

  void unlock() const {
    exchange(0);
  }

  void send() const {
    step(
      [](word& in) {
        ++in;
        return 0U;
      },
      0);
  }

  /// Waits for a message. Returns false if the run must end.
  bool receive() const {
    const auto take = [](word& in) -> std::optional<word> {
      if (in == 0)
        return std::nullopt;
      --in;
      return 1;
    };
    return step(take, 0) == 1;
  }

private:
  word step(const step_orders::operation& change, word ending) const {
    return step_orders::current->step(cell_, change, ending);
  }

  std::size_t cell_ = step_orders::current->add_cell();
};

class lock_protocol_test : public testing::Test {
protected:
  using lock_set = std::uint32_t;

  static constexpr std::size_t lock_count = 2;

  void unlock(std::size_t lock) {
    aut.unlock(lock, [this](std::size_t x) { mailboxes.at(x).send(); });
  }

  /// Returns a thread that has the lock from the start, and releases it.
  std::function<void()> holder(std::size_t lock) {
    EXPECT_TRUE(aut.try_lock(lock));
    return [this, lock] { unlock(lock); };
  }

  /// Tries the work for the locks in `chosen`, and removes what is done.
  void try_work(std::size_t applier, lock_set& work, lock_set chosen) {
    for (std::size_t i = 0; i < lock_count; ++i)
      if ((work & chosen & (1U << i)) != 0 && aut.lock_or_ask(i, applier)) {
        unlock(i);
        work &= ~(1U << i);
      }
  }

  /// Returns a thread that needs each of these locks once.
  std::function<void()> applier(std::size_t number, lock_set locks) {
    return [this, number, locks] {
      auto work = locks;
      try_work(number, work, work);
      while (work != 0 && mailboxes.at(number).receive())
        aut.on_wake_up(
          number, [&](lock_set released) { try_work(number, work, released); });
    };
  }

  step_orders orders;
  lock_protocol<stepped_cell, stepped_cell> aut{lock_count, 2};
  std::vector<stepped_cell> mailboxes = std::vector<stepped_cell>(2);
};

} // namespace

TEST_F(lock_protocol_test, no_order_of_two_releases_loses_a_wake_up) {
  EXPECT_FALSE(orders.can_get_stuck({holder(0), holder(1), applier(0, 0b11)}));
}

TEST_F(lock_protocol_test, no_order_leaves_one_of_two_waiters_behind) {
  EXPECT_FALSE(
    orders.can_get_stuck({holder(0), applier(0, 0b01), applier(1, 0b01)}));
}

TEST_F(lock_protocol_test, no_order_stops_appliers_that_need_the_same_locks) {
  EXPECT_FALSE(orders.can_get_stuck({applier(0, 0b11), applier(1, 0b11)}));
}

// This shows that the search can fail.
TEST_F(lock_protocol_test, a_retry_before_the_wake_up_is_taken_can_lose_one) {
  const auto retries_first = [this] {
    lock_set work = 0b11;
    try_work(0, work, work);
    while (work != 0 && mailboxes[0].receive()) {
      try_work(0, work, work);
      aut.on_wake_up(0, [](lock_set) {});
    }
  };
  EXPECT_TRUE(orders.can_get_stuck({holder(0), holder(1), retries_first}));
}

} // namespace jindou::storage
