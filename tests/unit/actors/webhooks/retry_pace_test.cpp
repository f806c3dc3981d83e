#include "actors/http/webhooks/retry_pace.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou::actors::webhooks {
namespace {

/// Accepts full requests until the size changes, and returns their number.
int requests_until_raise(retry_pace& x) {
  int res = 0;
  for (const auto size = x.size(100); x.size(100) == size && res < 1'000; ++res)
    x.accept(size, 100);
  return res;
}

TEST(retry_pace_test, doubles_the_pause_up_to_a_second_until_a_success) {
  retry_pace x;
  std::vector<std::int64_t> pauses;
  for (std::int64_t now = 0; pauses.size() < 6;) {
    const auto failed = now;
    x.fail(now);
    x.fail(now + 1); // Requests that fail together count once.
    while (!x.may_send(now))
      ++now;
    pauses.push_back(now - failed);
  }
  EXPECT_EQ(pauses,
            (std::vector<std::int64_t>{100, 200, 400, 800, 1'000, 1'000}));
  EXPECT_TRUE(x.is_failing());
  x.accept();
  EXPECT_FALSE(x.is_failing());
  EXPECT_TRUE(x.may_send(0));
}

TEST(retry_pace_test, tries_a_size_that_fails_less_and_less_often) {
  retry_pace x;
  for (const auto expected : {8, 32, 128, 256, 256}) {
    x.lower(10);
    EXPECT_EQ(requests_until_raise(x), expected);
    EXPECT_EQ(x.size(100), 20U);
  }
  EXPECT_EQ(requests_until_raise(x), 1);
}

TEST(retry_pace_test, raises_the_size_only_for_full_requests) {
  retry_pace x;
  x.lower(10);
  for (int i = 0; i < 100; ++i) {
    x.accept();
    x.accept(9, 100);
  }
  EXPECT_EQ(x.size(100), 10U);
  EXPECT_EQ(x.size(5), 5U);
}

} // namespace
} // namespace jindou::actors::webhooks
