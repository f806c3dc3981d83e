#include "actors/pools/channel/intake/slow_mode.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace jindou::actors {
namespace {

struct slow_mode_test : testing::Test {
  using kind = slow_mode::verdict::kind;

  kind admit(const std::string& uid, std::uint64_t digest, std::int64_t ms) {
    return mode.admit({uid, digest}, rules, ms).what;
  }

  slow_mode mode;
  slow_mode::rules rules{10'000, false};
};

TEST_F(slow_mode_test, gives_each_sender_the_rest_of_the_pause) {
  EXPECT_EQ(admit("ann", 1, 0), kind::counted);
  EXPECT_EQ(admit("ben", 1, 0), kind::counted);
  EXPECT_EQ(mode.admit({"ann", 2}, rules, 2'700).wait_ms, 7'300);
  EXPECT_EQ(mode.wait_ms_of("ann", rules, 2'700), 7'300);
  EXPECT_EQ(mode.wait_ms_of("ann", rules, 10'001), 0);
  EXPECT_EQ(mode.wait_ms_of("cem", rules, 2'700), 0);
  EXPECT_FALSE(mode.is_idle(rules, 9'999));
  EXPECT_TRUE(mode.is_idle(rules, 10'000));
  EXPECT_EQ(admit("ann", 2, 10'000), kind::counted) << "a rejection is free";
}

TEST_F(slow_mode_test, passes_a_retry_without_a_new_pause) {
  mode.count({"ann", 1}, rules, 0);
  EXPECT_EQ(admit("ann", 1, 1), kind::retry);
  EXPECT_EQ(admit("ann", 1, 11'000), kind::retry);
  EXPECT_EQ(admit("ann", 0, 11'000), kind::counted);
  EXPECT_EQ(admit("ann", 0, 11'000), kind::too_soon) << "0 is never a retry";
}

TEST_F(slow_mode_test, takes_back_only_the_last_message) {
  admit("ann", 1, 0);
  mode.take_back({"ann", 2});
  EXPECT_EQ(admit("ann", 3, 1), kind::too_soon);
  mode.take_back({"ann", 1});
  EXPECT_EQ(admit("ann", 3, 1), kind::counted);
}

TEST_F(slow_mode_test, remembers_a_sender_among_many_others) {
  admit("ann", 1, 0);
  for (auto i = 0; i < 5'000; ++i)
    admit(std::to_string(i), 1, i);
  EXPECT_EQ(admit("ann", 2, 9'999), kind::too_soon);
}

TEST_F(slow_mode_test, lets_no_sender_use_up_the_cap) {
  rules = {0, true};
  auto flooded = 0;
  for (auto ms = 0; ms < 10'000; ++ms) {
    if (admit("mal", 1 + ms, ms) == kind::counted && ++flooded % 5 == 0)
      mode.take_back({"mal", 1U + ms}); // It was a duplicate.
    if (ms % 12 == 0) {
      ASSERT_EQ(admit(std::to_string(ms), 1, ms), kind::counted) << ms;
    }
  }
  EXPECT_NEAR(flooded, 30 + (10 * 10), 1);
}

TEST_F(slow_mode_test, caps_all_senders_of_all_nodes_together) {
  rules.has_cap = true;
  auto passed = 0;
  for (auto ms = 0; ms < 10'000; ++ms) {
    if (ms % 20 == 0)
      mode.count({"elsewhere", 0}, rules, ms);
    passed += admit(std::to_string(ms), 1, ms) == kind::counted ? 1 : 0;
  }
  EXPECT_NEAR(passed, 200 + (10 * (100 - 50)), 2);
  EXPECT_EQ(admit("0", 1, 9'999), kind::retry);
}

} // namespace
} // namespace jindou::actors
