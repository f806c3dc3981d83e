#include "actors/inspection/census/first_few.hpp"
#include "tests/support/seed.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>

using namespace jindou::actors::inspection;

TEST(first_few_test, keeps_the_first_in_order_whatever_order_they_come_in) {
  auto seed = jindou::test::drawn_seed();
  std::mt19937 rng{seed};
  std::vector<int> all(1'000);
  for (int i = 0; i < 1'000; ++i)
    all[static_cast<std::size_t>(i)] = i;
  std::shuffle(all.begin(), all.end(), rng);
  first_few<int, std::string> aut{5};
  for (auto x : all)
    if (aut.wants(x))
      aut.add(x, std::to_string(x));
  EXPECT_EQ(aut.take(), (std::vector<std::string>{"0", "1", "2", "3", "4"}));
}

TEST(first_few_test, wants_no_item_if_its_limit_is_zero) {
  first_few<int, int> aut{0};
  EXPECT_FALSE(aut.wants(1));
  EXPECT_TRUE(aut.take().empty());
}
