#include "apps/bench/results/stolen_time.hpp"

#include <gtest/gtest.h>

using namespace jindou::bench;

TEST(stolen_time_test, reads_the_first_line_of_the_system_s_times) {
  auto x = read_processor_times("cpu  100 20 30 400 5 0 6 70 9 9\ncpu0 1 2 3");
  EXPECT_EQ(x.all, 631U) << "guests are in the first already";
  EXPECT_EQ(x.stolen, 70U);
}

TEST(stolen_time_test, takes_what_is_no_such_line_for_nothing) {
  for (auto* bad : {"", "cpu", "cpu0 1 2 3 4 5 6 7 8", "cpu 1 2 3", "cpu a"}) {
    auto x = read_processor_times(bad);
    EXPECT_EQ(x.all + x.stolen, 0U) << bad;
  }
}
