#include "apps/bench/network/chat/chat_mix.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <tuple>

using namespace jindou::bench;

namespace {

auto room_key(const chat_room& x) {
  return std::tuple{x.first, x.last, x.group};
}

/// Searches with a server that manages `capacity` messages per second.
rate_search searched(std::uint64_t capacity) {
  rate_search x;
  std::uint64_t rate = 1'000;
  for (auto steps = 0; rate != 0 && steps < 20; ++steps, rate = x.next())
    x.note(rate, rate <= capacity);
  EXPECT_EQ(rate, 0U);
  return x;
}

} // namespace

TEST(chat_mix_test, has_the_documented_shares_and_rate) {
  using enum chat_event::kind;
  chat_mix mix{10'000, 1};
  std::map<chat_event::kind, double> events;
  std::map<std::uint32_t, double> sizes;
  double time = 0;
  while (time < 100) {
    const auto e = mix.next();
    time += mix.pause(1'000);
    ++events[e.what];
    if (e.what == message)
      ++sizes[e.room.group ? e.room.last - e.room.first + 1 : 2];
  }
  EXPECT_NEAR(events[message], 100'000, 1'500);
  EXPECT_NEAR(events[typing], 50'000, 1'000);
  EXPECT_NEAR(events[history], 10'000, 400);
  EXPECT_NEAR(events[login], 2'000, 200);
  EXPECT_NEAR(sizes[2], 80'000, 1'500);
  EXPECT_NEAR(sizes[10], 17'000, 600);
  EXPECT_NEAR(sizes[100], 2'800, 250);
  EXPECT_NEAR(sizes[1'000], 200, 60);
}

TEST(chat_mix_test, online_users_act_in_filled_rooms_and_the_others_log_in) {
  chat_mix mix{100, 7};
  std::set<decltype(room_key({}))> filled;
  for (const auto& e : mix.first_messages())
    filled.insert(room_key(e.room));
  for (auto i = 0; i < 5'000; ++i) {
    const auto e = mix.next();
    const auto login = e.what == chat_event::kind::login;
    ASSERT_LT(e.user, 110U);
    ASSERT_NE(chat_mix::is_online(e.user), login);
    ASSERT_TRUE(login || filled.contains(room_key(e.room)));
  }
}

TEST(chat_mix_test, the_seed_decides_the_events) {
  const auto users = [](std::uint64_t seed) {
    chat_mix mix{1'000, seed};
    return std::vector{mix.next().user, mix.next().user, mix.next().user};
  };
  EXPECT_EQ(users(1), users(1));
  EXPECT_NE(users(1), users(2));
}

TEST(chat_mix_test, receivers_are_the_other_online_members) {
  const auto receivers = [](std::uint32_t user, chat_room room) {
    return chat_mix::receivers({chat_event::kind::message, user, room});
  };
  using list = std::vector<std::uint32_t>;
  EXPECT_EQ(receivers(9, {8, 12, true}), (list{8, 11, 12}));
  EXPECT_EQ(receivers(2, {99, 2, false}), list{99});
  EXPECT_EQ(receivers(23, {10, 23, false}), list{});
  EXPECT_EQ(chat_mix::seat_of(11), 10U);
}

TEST(chat_mix_test, the_search_ends_within_five_percent_below_the_capacity) {
  for (const std::uint64_t capacity : {300, 1'000, 5'300, 40'000}) {
    const auto x = searched(capacity);
    EXPECT_LE(x.passed, capacity);
    EXPECT_GE(x.passed, capacity * 94 / 100);
    EXPECT_GT(x.failed, capacity);
  }
  EXPECT_EQ(searched(0).passed, 0U);
}
