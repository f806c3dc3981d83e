#include "cluster/member/cluster_time.hpp"
#include "cluster/member/proposals/id_follower.hpp"

#include <gtest/gtest.h>

#include <array>
#include <utility>
#include <vector>

namespace jindou::cluster {

namespace {

class cluster_time_test : public ::testing::Test {
protected:
  static constexpr std::int64_t right = 1'800'000'000'000;
  static constexpr std::int64_t day = 86'400'000;

  static peer_clock off_by(std::int64_t ms, bool alive = true) {
    return {right + ms, right + ms + 100, alive};
  }

  /// Returns the error of the cluster time, and whether a majority confirms it.
  static std::pair<std::int64_t, bool>
  time_at(std::int64_t own_error, const std::vector<peer_clock>& peers,
          std::size_t members = 3) {
    const auto x
      = cluster_time_of(right + own_error, peers, members, right - 5'000);
    return {static_cast<std::int64_t>(x.now) - right, x.agreed};
  }

  using outcome = std::pair<std::int64_t, bool>;
};

} // namespace

TEST_F(cluster_time_test, is_the_own_clock_if_that_is_right) {
  EXPECT_EQ(time_at(70, {off_by(0), off_by(0)}), outcome(70, true));
  EXPECT_EQ(time_at(70, {off_by(0), off_by(day)}), outcome(70, true));
  EXPECT_EQ(time_at(70, {off_by(0), off_by(-day)}), outcome(70, true));
  EXPECT_EQ(time_at(70, {}, 1), outcome(70, true));
}

TEST_F(cluster_time_test, replaces_a_wrong_own_clock) {
  for (const std::int64_t error : {day, -day, std::int64_t{3'000}})
    EXPECT_EQ(time_at(error, {off_by(0), off_by(0)}), outcome(0, true));
}

TEST_F(cluster_time_test, is_not_confirmed_by_a_member_that_is_down) {
  for (const auto error : {day, -day}) {
    EXPECT_EQ(time_at(error, {off_by(0), off_by(0, false)}), outcome(0, false));
    EXPECT_EQ(time_at(0, {off_by(error), off_by(0, false)}), outcome(0, false));
  }
  EXPECT_EQ(time_at(0, {off_by(0), off_by(day, false)}), outcome(0, true));
}

TEST_F(cluster_time_test, uses_the_log_if_no_majority_agrees) {
  for (const auto error : {day, -day}) {
    EXPECT_EQ(time_at(error, {off_by(0)}), outcome(0, false));
    EXPECT_EQ(time_at(0, {off_by(error)}), outcome(0, false));
    EXPECT_EQ(time_at(error, {off_by(error), off_by(0)}, 5), outcome(0, false));
  }
  EXPECT_EQ(time_at(day, {off_by(0), off_by(2 * day)}), outcome(0, false));
}

TEST_F(cluster_time_test, catches_up_with_ids_that_leaders_pass_to_each_other) {
  std::array<id_generator, 2> ids{{{1, right + 5'000}, {2, 0}}};
  std::array<id_follower, 2> followers;
  message_id last = 0;
  // The two leaders take turns, four times per millisecond.
  for (std::int64_t i = 0; i < 40'000; ++i) {
    const auto at = static_cast<std::size_t>(i % 2);
    followers[at].saw(last);
    followers[at].follow(ids[at],
                         {static_cast<std::uint64_t>(right + (i / 4)), i / 4});
    const auto id = ids[at].next(right + (i / 4));
    ASSERT_TRUE(id > last || i > 1'000) << i;
    last = id;
  }
  EXPECT_LT(id_generator::milliseconds_of(last), right + 10'250);
}

} // namespace jindou::cluster
