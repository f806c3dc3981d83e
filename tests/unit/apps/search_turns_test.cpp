#include "apps/node/wiring/search/search_turns.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>

namespace jindou::app {

TEST(search_turns_test, a_user_waits_for_one_turn_of_each_other_user) {
  search_turns turns;
  for (const auto* user : {"m", "m", "m", "a", "b"})
    turns.add({text_search{{}, nullptr, user}});
  std::string order;
  for (int i = 0; i < 5; ++i) {
    const auto x = turns.take();
    order += x.request.user;
    turns.end_turn(x.request.user,
                   x.request.user == "m" ? std::optional{x} : std::nullopt);
  }
  EXPECT_EQ(order, "mabmm");
  EXPECT_EQ(turns.size(), 3U);
}

TEST(search_turns_test, limits_the_time_of_users_but_not_of_the_back_end) {
  search_turns turns;
  const auto share = search_turns::share_of({20, 100});
  for (const auto* user : {"mal", ""})
    turns.charge(user, std::chrono::seconds{3}, share, 0);
  EXPECT_EQ(turns.wait_ms("mal", share, 0), 25'003);
  EXPECT_EQ(turns.wait_ms("mal", share, 25'003), 0);
  EXPECT_EQ(turns.wait_ms("ann", share, 0), 0);
  EXPECT_EQ(turns.wait_ms("", share, 0), 0);
}

} // namespace jindou::app
