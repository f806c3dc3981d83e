#include "apps/node/wiring/retention/age_clock.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <utility>

namespace jindou::app {

namespace {

class age_clock_test : public testing::Test {
protected:
  static constexpr std::uint64_t minute = 60'000, day = 1'440 * minute;

  age_clock_test() {
    restart();
  }

  void restart(std::shared_ptr<cluster::host_port> host = nullptr) {
    steady = 0;
    ages.emplace(folder.path(), std::move(host),
                 [this] { return cluster::moment{time + error, steady}; });
    ages->keep_file();
  }

  void pass(std::uint64_t ms) {
    time += ms;
    steady += static_cast<std::int64_t>(ms);
    ages->keep_file();
  }

  test::temp_folder folder;
  std::uint64_t time = 1'800'000'000'000, error = 0;
  std::int64_t steady = 0;
  std::optional<age_clock> ages;
};

} // namespace

TEST_F(age_clock_test, pauses_after_a_jump_until_the_clock_is_corrected) {
  error = 400 * day;
  EXPECT_EQ(ages->confirmed(), 0U);
  pass(30 * day);
  EXPECT_EQ(ages->confirmed(), 0U);
  EXPECT_EQ(ages->now(), time);
  EXPECT_NE(ages->advice().find(folder / "trusted-time"), std::string::npos);
  error = day;
  EXPECT_EQ(ages->confirmed(), 0U);
  error = 0;
  EXPECT_EQ(ages->confirmed(), time);
}

TEST_F(age_clock_test, follows_small_steps_and_steps_back) {
  error = 10 * minute;
  EXPECT_EQ(ages->confirmed(), time + error);
  time -= day;
  EXPECT_EQ(ages->confirmed(), time + error);
}

TEST_F(age_clock_test, stays_paused_over_a_restart_until_the_file_is_deleted) {
  error = 50 * minute;
  pass(1'000);
  restart();
  EXPECT_EQ(ages->confirmed(), 0U);
  ASSERT_TRUE(std::filesystem::remove(folder / "trusted-time"));
  pass(1'000);
  EXPECT_EQ(ages->confirmed(), time + error);
  restart();
  EXPECT_EQ(ages->confirmed(), time + error);
}

TEST_F(age_clock_test, pauses_if_the_clock_has_jumped_during_a_stop) {
  pass(30 * day);
  time += 6 * day;
  restart();
  EXPECT_EQ(ages->confirmed(), time);
  error = 400 * day;
  restart();
  EXPECT_EQ(ages->confirmed(), 0U);
  error = 0;
  EXPECT_EQ(ages->confirmed(), time);
}

TEST_F(age_clock_test, counts_how_long_it_has_run_since_a_long_stop) {
  pass(20 * day);
  EXPECT_EQ(ages->steady_ms(), 0U);
  time += 30 * day;
  restart();
  EXPECT_EQ(ages->steady_ms(), 0U);
  pass(3 * day);
  time += 2 * day;
  restart();
  pass(4 * day);
  EXPECT_EQ(ages->steady_ms(), 7 * day);
  EXPECT_EQ(ages->confirmed(), 0U);
}

TEST_F(age_clock_test, counts_again_after_each_further_jump) {
  pass(20 * day);
  for (auto jumps = 0; jumps < 2; ++jumps) {
    error += 11 * minute;
    EXPECT_EQ(ages->steady_ms(), 0U);
    pass(8 * day);
    EXPECT_EQ(ages->steady_ms(), 8 * day);
  }
  error += 8 * day;
  restart();
  EXPECT_EQ(ages->steady_ms(), 0U);
}

TEST_F(age_clock_test, ignores_a_file_without_a_time) {
  for (const auto* text : {"", "x", "-9223372036854775807 1"}) {
    std::ofstream{folder / "trusted-time"} << text;
    restart();
    EXPECT_EQ(ages->confirmed(), time);
  }
}

TEST_F(age_clock_test, needs_the_clocks_of_a_majority_in_a_cluster) {
  const auto host = std::make_shared<cluster::host_port>();
  error = 400 * day;
  restart(host);
  EXPECT_EQ(ages->confirmed(), 0U);
  raft_snapshot status;
  status.members.resize(3);
  status.time_ms = time;
  host->publish(std::make_shared<raft_snapshot>(status));
  EXPECT_EQ(ages->confirmed(), 0U);
  EXPECT_LT(ages->now() - time, 1'000U);
  status.clocks_agree = true;
  host->publish(std::make_shared<raft_snapshot>(status));
  EXPECT_EQ(ages->confirmed(), time);
}

TEST_F(age_clock_test, gives_a_sole_member_its_wall_clock_after_a_long_stop) {
  const auto host = std::make_shared<cluster::host_port>();
  raft_snapshot status;
  status.members.resize(1);
  host->publish(std::make_shared<raft_snapshot>(status));
  time += 10 * day;
  restart(host);
  EXPECT_EQ(ages->confirmed(), 0U);
  EXPECT_TRUE(std::cmp_equal(ages->external_ms(), time));
  EXPECT_TRUE(std::cmp_equal(ages->cluster_ms(), time));
}

TEST_F(age_clock_test, checks_tokens_by_its_own_clock_without_a_majority) {
  const auto host = std::make_shared<cluster::host_port>();
  restart(host);
  raft_snapshot status;
  status.members.resize(2);
  status.time_ms = time;
  host->publish(std::make_shared<raft_snapshot>(status));
  error = 2 * day;
  pass(minute); // The status is old now.
  EXPECT_TRUE(std::cmp_equal(ages->cluster_ms(), time));
  EXPECT_TRUE(std::cmp_equal(ages->external_ms(), time + error));
  status.time_has_majority = true;
  host->publish(std::make_shared<raft_snapshot>(status));
  EXPECT_TRUE(std::cmp_equal(ages->external_ms(), time));
}

} // namespace jindou::app
