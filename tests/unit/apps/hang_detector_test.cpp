#include "apps/node/replicas/hang_detector.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <vector>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;

class hang_detector_test : public testing::Test {
protected:
  hang_detector_test() {
    look_after(0s);
  }

  void look_after(hang_detector::clock::duration time) {
    now += time;
    last = aut.look(parts, now);
  }

  void pass(std::chrono::seconds time) {
    for (; time > 0s; time -= 1s)
      look_after(1s);
  }

  /// The detector sees the beginning of the run at once.
  void begin_run(hang_detector::sample& of) {
    of = {true, of.steps + 1};
    look_after(0s);
  }

  hang_detector aut{{"raft-host", "log-writer", "applier"}};
  std::vector<hang_detector::sample> parts{{}, {}, {}};
  hang_detector::sample& applier = parts[2];
  hang_detector::clock::time_point now{1h};
  hang_detector::report last;
};

} // namespace

TEST_F(hang_detector_test, is_not_ready_after_30_seconds_without_progress) {
  begin_run(applier);
  pass(29s);
  EXPECT_EQ(last.not_ready(), "");
  EXPECT_EQ(last.parts[2].hanging, 0s);
  pass(1s);
  EXPECT_EQ(last.not_ready(), "hanging applier");
  EXPECT_EQ(last.parts[2].hanging, 30s);
}

TEST_F(hang_detector_test, needs_a_restart_after_five_minutes) {
  for (auto& x : parts) {
    begin_run(x);
    pass(5min - 1s);
    EXPECT_FALSE(last.needs_restart());
    pass(1s);
    EXPECT_TRUE(last.needs_restart());
    x.is_due = false;
    pass(1s);
    EXPECT_FALSE(last.needs_restart());
    EXPECT_EQ(last.not_ready(), "");
  }
}

TEST_F(hang_detector_test, names_all_parts_that_hang) {
  begin_run(parts[0]);
  begin_run(parts[1]);
  pass(30s);
  EXPECT_EQ(last.not_ready(), "hanging raft-host,log-writer");
}

TEST_F(hang_detector_test, ignores_slow_progress) {
  begin_run(applier);
  for (int i = 0; i < 20; ++i) {
    pass(29s);
    ASSERT_EQ(last.not_ready(), "");
    ++applier.steps;
  }
}

TEST_F(hang_detector_test, ignores_a_pause_and_an_exempt_run) {
  pass(10min);
  EXPECT_EQ(last.not_ready(), "");
  applier.is_due = true;
  pass(30s);
  EXPECT_EQ(last.not_ready(), "");
}

TEST_F(hang_detector_test, ignores_the_time_for_which_the_process_was_stopped) {
  begin_run(applier);
  look_after(1h);
  EXPECT_EQ(last.not_ready(), "");
}

} // namespace jindou::app
