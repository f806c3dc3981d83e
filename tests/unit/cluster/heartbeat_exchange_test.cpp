#include "cluster/member/heartbeat_exchange.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(heartbeat_exchange_test, sends_one_urgent_heartbeat_at_a_time) {
  heartbeat_exchange x;
  heartbeat first{.number = 1};
  x.ask();
  x.send(first, 0);
  EXPECT_TRUE(first.urgent);
  x.ask();
  EXPECT_FALSE(x.due());
  x.take({.echo = 1});
  EXPECT_TRUE(x.due());
}

TEST(heartbeat_exchange_test, knows_the_send_time_of_the_echoed_heartbeat) {
  heartbeat_exchange x;
  for (heartbeat y{.number = 1}; y.number <= 3; ++y.number)
    x.send(y, static_cast<std::int64_t>(y.number) * 100);
  EXPECT_TRUE(x.take({.echo = 2}));
  EXPECT_FALSE(x.take({.echo = 4}));
  EXPECT_EQ(x.echoed_at(), 200);
  x.restart();
  x.take({.echo = 3});
  EXPECT_EQ(x.echoed_at(), long_ago);
}

TEST(heartbeat_exchange_test, times_out_a_peer_that_echoes_nothing_new) {
  heartbeat_exchange x;
  heartbeat first{.number = 1};
  x.send(first, 0);
  for (int i = 0; i <= 10; ++i, x.tick()) {
    x.take({.echo = 1});
    EXPECT_EQ(x.alive(), i < 10);
  }
}

TEST(heartbeat_exchange_test, keeps_the_shortest_of_five_round_trips) {
  heartbeat_exchange x;
  EXPECT_FALSE(x.round_trip());
  for (heartbeat y{.number = 1}; y.number <= 6; ++y.number) {
    for (int i = 0; i < 40; ++i)
      x.tick();
    auto now = static_cast<std::int64_t>(y.number) * 2'000;
    x.send(y, now);
    x.take({.echo = y.number});
    x.date({.steady = now + (y.number == 1 ? 3 : 80)});
    EXPECT_EQ(x.round_trip(), y.number <= 5 ? 3 : 80);
  }
}

} // namespace jindou::cluster
