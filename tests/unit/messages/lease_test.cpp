#include "messages/pools/lease.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <deque>
#include <thread>
#include <vector>

namespace jindou {

namespace {

using admission = lease::admission;

/// Batches that stand where they are made, as deliveries do.
class visitors {
public:
  explicit visitors(lease& of) : to_(of) {
    // nop
  }

  admission enter(std::int64_t places, std::int64_t limit,
                  std::int64_t arrived_ns = 1) {
    auto& x = all_.emplace_back();
    x = {event_type::on_send, places, arrived_ns};
    auto res = to_.enter(x, limit);
    if (res != admission::open)
      all_.pop_back();
    return res;
  }

  /// The batch that came as number `i`.
  void leave(std::size_t i) {
    to_.leave(all_[i]);
  }

private:
  lease& to_;
  std::deque<queued> all_;
};

} // namespace

TEST(lease_test, lets_in_up_to_its_limit) {
  lease x;
  visitors all{x};
  EXPECT_EQ(all.enter(2, 3), admission::open);
  EXPECT_EQ(all.enter(2, 3), admission::full);
  EXPECT_EQ(x.depth(), 2);
  EXPECT_EQ(all.enter(1, 3), admission::open);
  EXPECT_EQ(all.enter(1, 3), admission::full);
  all.leave(0);
  all.leave(1);
  EXPECT_EQ(x.depth(), 0);
  EXPECT_EQ(x.most(), 3);
}

TEST(lease_test, lets_a_batch_in_alone_even_if_it_is_above_the_limit) {
  lease x;
  visitors all{x};
  EXPECT_EQ(all.enter(100, 3), admission::open);
  EXPECT_EQ(all.enter(1, 3), admission::full);
}

TEST(lease_test, never_refuses_what_takes_no_place) {
  lease x;
  visitors all{x};
  EXPECT_EQ(all.enter(0, 3), admission::open);
  ASSERT_EQ(all.enter(100, 3), admission::open);
  EXPECT_EQ(all.enter(0, 3), admission::open);
  EXPECT_EQ(x.depth(), 100);
}

TEST(lease_test, retires_only_when_nobody_stands_in_its_line) {
  for (auto places : {0, 1}) {
    lease x;
    visitors all{x};
    ASSERT_EQ(all.enter(places, 3), admission::open);
    EXPECT_FALSE(x.retire());
    EXPECT_FALSE(x.closed());
    all.leave(0);
    EXPECT_TRUE(x.retire());
    EXPECT_TRUE(x.closed());
    EXPECT_FALSE(x.retire());
  }
}

TEST(lease_test, lets_nobody_in_once_it_is_closed) {
  lease retired;
  ASSERT_TRUE(retired.retire());
  EXPECT_EQ(visitors{retired}.enter(1, 3), admission::closed);
  lease shut;
  visitors all{shut};
  ASSERT_EQ(all.enter(2, 3), admission::open);
  shut.shut();
  EXPECT_EQ(all.enter(1, 3), admission::closed);
  EXPECT_EQ(shut.depth(), 0);
}

TEST(lease_test, stays_closed_while_places_are_given_back) {
  lease x;
  visitors all{x};
  for (int i = 0; i < 3; ++i)
    ASSERT_EQ(all.enter(1, 3), admission::open);
  x.shut();
  x.shut(); // a second time changes nothing
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_TRUE(x.closed());
    all.leave(i);
  }
  EXPECT_TRUE(x.closed());
  EXPECT_EQ(all.enter(1, 3), admission::closed);
}

TEST(lease_test, knows_the_oldest_whoever_leaves_first) {
  lease x;
  visitors all{x};
  EXPECT_EQ(x.oldest_ns(), 0);
  for (auto came : {10, 20, 30})
    ASSERT_EQ(all.enter(1, 9, came), admission::open);
  all.leave(1);
  EXPECT_EQ(x.oldest_ns(), 10);
  all.leave(0);
  EXPECT_EQ(x.oldest_ns(), 30);
  all.leave(2);
  EXPECT_EQ(x.oldest_ns(), 0);
}

TEST(lease_test, shows_the_head_of_its_line_in_order) {
  lease x;
  visitors all{x};
  for (auto came : {10, 20, 30, 40})
    ASSERT_EQ(all.enter(came / 10, 99, came), admission::open);
  all.leave(1);
  auto head = x.head(2);
  ASSERT_EQ(head.size(), 2u);
  EXPECT_EQ(head[0].arrived_ns, 10);
  EXPECT_EQ(head[1].arrived_ns, 30);
  EXPECT_EQ(head[1].places, 3);
  EXPECT_EQ(head[1].kind, event_type::on_send);
  EXPECT_EQ(x.head(9).size(), 3u);
}

TEST(lease_test, never_retires_under_somebody_who_came_in) {
  constexpr int threads = 3;
  constexpr int rounds = 1'000;
  for (int round = 0; round < rounds; ++round) {
    lease x;
    std::atomic<int> inside{0};
    std::atomic<int> violations{0};
    std::vector<std::thread> guests;
    for (int i = 0; i < threads; ++i)
      guests.emplace_back([&] {
        for (queued me{{}, 1, 1}; x.enter(me, 10) == admission::open;
             me = {{}, 1}) {
          ++inside;
          if (x.closed())
            ++violations;
          --inside;
          x.leave(me);
          std::this_thread::yield(); // or nobody ever finds it empty
        }
      });
    while (!x.retire())
      std::this_thread::yield();
    EXPECT_EQ(inside.load(), 0);
    for (auto& t : guests)
      t.join();
    ASSERT_EQ(violations.load(), 0) << "round " << round;
  }
}

TEST(lease_test, never_lets_in_more_than_its_limit_from_many_threads) {
  constexpr int threads = 4;
  constexpr std::int64_t limit = 3;
  lease x;
  std::atomic<std::int64_t> inside{0};
  std::atomic<std::int64_t> most{0};
  std::vector<std::thread> guests;
  for (int i = 0; i < threads; ++i)
    guests.emplace_back([&] {
      for (int n = 0; n < 20'000; ++n) {
        queued me{{}, 1, 1};
        if (x.enter(me, limit) == admission::open) {
          auto now = ++inside;
          auto seen = most.load();
          while (now > seen && !most.compare_exchange_weak(seen, now))
            ;
          --inside;
          x.leave(me);
        }
      }
    });
  for (auto& t : guests)
    t.join();
  EXPECT_LE(most.load(), limit);
  EXPECT_EQ(x.depth(), 0);
  EXPECT_EQ(x.oldest_ns(), 0);
}

} // namespace jindou
