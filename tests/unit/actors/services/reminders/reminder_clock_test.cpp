#include "tests/unit/actors/services/reminders/reminder_world.hpp"

// Tests the stored times of reminders after a clock that was 8 hours ahead.

namespace jindou::actors::reminders {

namespace {

class reminder_clock_test : public reminder_world {
protected:
  reminder_clock_test() {
    clock_ahead_ms = 8 * hour_ms;
    start();
  }

  void boot_with_right_clock() {
    clock_ahead_ms = 0;
    start();
  }
};

TEST_F(reminder_clock_test, delays_no_message_that_was_noted) {
  for (int n = 0; n < 300; ++n)
    say("a" + std::to_string(n) + "@ben");
  say("ann@cat");
  pass(2'000);
  boot_with_right_clock();
  jump(4 * minute_ms);
  EXPECT_EQ(requests, 0U);
  jump(2 * minute_ms);
  EXPECT_EQ(taken.size(), 4U);
}

TEST_F(reminder_clock_test, delays_no_message_that_was_only_stored) {
  say();
  boot_with_right_clock();
  jump(6 * minute_ms);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(reminder_clock_test, delays_no_retry_when_the_clock_is_set_back) {
  status = 503;
  say();
  jump(6 * minute_ms);
  clock_ahead_ms = 0;
  status = 200;
  pass(2'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["id"], attempts[0]["id"]);
}

TEST_F(reminder_clock_test, delays_no_older_request) {
  boot_with_right_clock();
  status = 503;
  say();
  jump(6 * minute_ms);
  clock_ahead_ms = 8 * hour_ms;
  pass(2'000);
  status = 200;
  boot_with_right_clock();
  pass(2'000);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(reminder_clock_test, makes_no_silence_longer_than_a_day) {
  say();
  jump(6 * minute_ms);
  boot_with_right_clock();
  say();
  jump(23 * hour_ms);
  EXPECT_EQ(taken.size(), 1U);
  jump(hour_ms + minute_ms);
  EXPECT_EQ(taken.size(), 2U);
}

} // namespace

} // namespace jindou::actors::reminders
