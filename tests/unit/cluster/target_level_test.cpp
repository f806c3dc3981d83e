#include "cluster/member/member_status.hpp"
#include "cluster/member/peer_codec.hpp"
#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

/// A cluster at the level of the last release. Node 3 still runs that release.
class target_level_test : public ::testing::Test {
protected:
  static constexpr auto finalize = member_request::what::finalize;

  /// A new replica then needs a snapshot.
  static host_limits without_replay() {
    host_limits res;
    res.core.cache_bytes_max = 0;
    res.replay_entries_max = 2;
    return res;
  }

  target_level_test() {
    world[3].program_level = oldest_served_level;
    world.form_cluster();
  }

  void restart(node_id id, feature_level program) {
    world.kill(id);
    world[id].program_level = program;
    world.start(id);
    world.run(3'000);
  }

  /// Returns the levels of the groups of a node, as in "232".
  std::string levels(node_id at) {
    std::string res;
    for (const auto& x : world[at].host->snapshot().groups)
      res += std::to_string(x.level);
    return res;
  }

  std::optional<errc> propose(node_id at, command::op code) {
    auto res = world.propose(at, 1, {"x"}, code);
    world.settle();
    return *res;
  }

  void replace(node_id id) {
    world.kill(id);
    world.wipe(id);
    world.run(3'000);
    ASSERT_EQ(world.change(1, {member_request::what::replace, id}), "");
    world.start(id);
    world.run(5'000);
    ASSERT_EQ(world.members(id, 1), "123");
  }

  /// What `levels` returns before and after an upgrade.
  const std::string one_old = std::to_string(oldest_served_level);
  const std::string last_released = one_old + one_old + one_old;
  const std::string one_newest = std::to_string(newest_feature_level);
  const std::string newest = one_newest + one_newest + one_newest;
  test::member_world world{3, without_replay(), test::first_data::none};
};

} // namespace

TEST_F(target_level_test, keeps_its_level_until_the_upgrade_is_finalized) {
  restart(3, newest_feature_level);
  restart(1, newest_feature_level);
  world.run(10'000);
  EXPECT_EQ(levels(1) + levels(3), last_released + last_released);
  EXPECT_TRUE(world[1].cache_validity->serves());
  EXPECT_FALSE(world[1].cache_validity->is_upgraded());
  EXPECT_EQ(world.change(2, {finalize}), "");
  world.run(200);
  EXPECT_EQ(levels(1) + levels(3), newest + newest);
  EXPECT_TRUE(world[1].cache_validity->is_upgraded());
  EXPECT_EQ(world[1].host->snapshot().list->version, 1U);
  EXPECT_EQ(world.change(3, {finalize}), "");
}

TEST_F(target_level_test, proposes_no_new_command_before_finalizing) {
  restart(3, newest_feature_level);
  auto last = world[2].host->core_of(1)->last();
  for (node_id at : {1U, 2U})
    EXPECT_EQ(propose(at, test::newest_op), errc::needs_upgrade);
  EXPECT_EQ(world[2].host->core_of(1)->last(), last);
  EXPECT_EQ(propose(1, command::message_edit::declared.code), errc::none);
  ASSERT_EQ(world.change(1, {finalize}), "");
  EXPECT_EQ(propose(1, test::newest_op), errc::unavailable);
  world.run(200);
  EXPECT_EQ(propose(1, test::newest_op), errc::none);
}

TEST_F(target_level_test, does_not_finalize_while_a_member_is_old_or_silent) {
  EXPECT_EQ(world.change(1, {finalize}),
            "node 3 still runs an older version. Upgrade it first");
  world.kill(3);
  world.run(3'000);
  EXPECT_NE(world.change(1, {finalize}).find("--without 3"), std::string::npos);
  EXPECT_EQ(world.change(1, {finalize, 4}).substr(0, 6), "node 3");
  EXPECT_EQ(levels(1), last_released);
}

TEST_F(target_level_test, takes_back_a_left_out_member_only_when_upgraded) {
  world.kill(3);
  world.run(3'000);
  ASSERT_EQ(world.change(1, {finalize, 3}), "");
  world.start(3);
  auto last = world[3].host->core_of(1)->last();
  world.run(5'000);
  EXPECT_EQ(levels(1), newest);
  EXPECT_EQ(world[3].host->core_of(1)->last(), last);
  restart(3, newest_feature_level);
  EXPECT_EQ(levels(3), newest);
}

TEST_F(target_level_test, does_not_wait_for_a_member_that_is_being_added) {
  restart(3, newest_feature_level);
  ASSERT_EQ(world.change(1, {member_request::what::add, 4, {0, "four", 1}}),
            "");
  EXPECT_EQ(world.change(1, {finalize}), "");
}

TEST_F(target_level_test, continues_after_all_nodes_have_restarted) {
  restart(3, newest_feature_level);
  ASSERT_EQ(world.change(1, {finalize}), "");
  ASSERT_EQ(levels(1), last_released);
  for (node_id id : {1U, 2U, 3U})
    world.kill(id);
  world.form_cluster();
  EXPECT_EQ(levels(2), newest);
}

TEST_F(target_level_test, migrates_for_a_snapshot_only_to_the_target_level) {
  replace(2);
  EXPECT_EQ(world[2].chunk_level, oldest_served_level);
  restart(3, newest_feature_level);
  ASSERT_EQ(world.change(1, {finalize}), "");
  replace(2);
  EXPECT_EQ(world[2].chunk_level, newest_feature_level);
}

TEST_F(target_level_test, stops_at_a_target_level_that_it_does_not_know) {
  member_status status{.rows = std::vector<member_status::row>(3),
                       .target_level = newest_feature_level + 1};
  world.inject(2, 1,
               {static_cast<std::uint8_t>(raft_record::status),
                peer::lane::control, shared_bytes{encode(status)}});
  world.run(200);
  EXPECT_EQ(world[1].unknown_level, newest_feature_level + 1);
  EXPECT_EQ(levels(1), last_released);
}

} // namespace jindou::cluster
