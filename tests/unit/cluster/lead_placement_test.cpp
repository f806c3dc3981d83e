#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

class lead_placement_test : public ::testing::Test {
protected:
  void SetUp() override {
    world.form_cluster();
  }

  test::member_world world;
};

} // namespace

TEST_F(lead_placement_test, keeps_the_leader_that_an_operator_chose) {
  auto done = world.transfer(2, 0, 3);
  world.run(50);
  EXPECT_EQ(*done, errc::none);
  world.run(10'000);
  EXPECT_EQ(world.leaders(), "323");
  world.transfer(3, 0, 1);
  world.settle();
  EXPECT_EQ(world.leaders(), "123");
}

TEST_F(lead_placement_test, responds_at_once_if_no_transfer_can_start) {
  world.kill(3);
  auto itself = world.transfer(1, 0, 1);
  auto nobody = world.transfer(1, 0, 9);
  auto nothing = world.transfer(1, 9, 2);
  auto dead = world.transfer(1, 0, 3);
  world.settle();
  EXPECT_EQ(*itself, errc::none);
  EXPECT_EQ(*nobody, errc::invalid_argument);
  EXPECT_EQ(*nothing, errc::not_found);
  EXPECT_EQ(*dead, errc::unavailable);
}

TEST_F(lead_placement_test, lets_proposals_wait_for_a_target_that_is_behind) {
  world.lanes(1, 3, false);
  world.propose(1, 0, {"a"});
  auto done = world.transfer(1, 0, 3);
  world.settle();
  world.propose(2, 0, {"b"});
  world.run(200);
  EXPECT_FALSE(*done);
  world.lanes(1, 3, true);
  world.settle();
  EXPECT_EQ(*done, errc::none);
  EXPECT_EQ(world.history(2, 0), "ab");
}

TEST_F(lead_placement_test, aborts_the_transfer_if_the_target_fails) {
  world.lanes(1, 3, false);
  world.propose(1, 0, {"a"});
  auto done = world.transfer(1, 0, 3);
  world.turn(1);
  world.propose(2, 0, {"b"});
  world.kill(3);
  world.run(1'300);
  EXPECT_EQ(world.history(2, 0), "ab");
  world.run(4'000);
  EXPECT_EQ(*done, errc::unavailable);
  world.form_cluster();
}

TEST_F(lead_placement_test, restarts_one_after_the_other_without_a_pause) {
  for (node_id id : {1U, 2U, 3U}) {
    auto own = world.propose(id, id - 1, {"a"});
    auto done = world.hand_over(id);
    world.settle();
    EXPECT_EQ(*done, errc::none);
    EXPECT_EQ(*own, errc::none);
    world.kill(id);
    for (group_id g = 0; g < 3; ++g) {
      auto next = world.propose(id % 3 + 1, g, {"b"});
      world.settle();
      EXPECT_EQ(*next, errc::none);
    }
    world.start(id);
    world.run(300);
    EXPECT_EQ(world[id].host->snapshot().not_ready, "");
  }
  world.form_cluster();
}

TEST_F(lead_placement_test, returns_no_leadership_to_a_stopping_node) {
  world.hand_over(1);
  world.run(3'000);
  EXPECT_EQ(world.leaders(), "223");
  EXPECT_TRUE(world[1].cache_validity->serves());
}

TEST_F(lead_placement_test, ends_each_handover_when_all_nodes_stop) {
  auto all = {world.hand_over(1), world.hand_over(2), world.hand_over(3)};
  world.settle();
  for (const auto& done : all)
    EXPECT_TRUE(*done);
}

TEST_F(lead_placement_test, full_disk_loses_leadership_and_gets_no_entries) {
  world[1].host->disk_space(disk_state::exhausted);
  world.propose(3, 0, {"a"});
  world.run(100);
  EXPECT_EQ(world.leaders(), "223");
  EXPECT_EQ(world.history(3, 0), "a");
  EXPECT_EQ(world.history(1, 0), "");
  world[1].host->disk_space(disk_state::ample);
  world.form_cluster();
  EXPECT_EQ(world.history(1, 0), "a");
}

TEST_F(lead_placement_test, low_disk_gets_no_entries_after_the_handover) {
  world[1].host->disk_space(disk_state::low);
  world.run(100);
  EXPECT_EQ(world.leaders(), "223");
  world.propose(3, 0, {"a"});
  world.run(100);
  EXPECT_EQ(world.history(3, 0), "a");
  EXPECT_EQ(world.history(1, 0), "");
}

TEST_F(lead_placement_test, idle_node_with_the_only_full_disk_withdraws) {
  // Move the leadership first. A new term after the disk is full would add an
  // entry, and node 1 would no longer be up to date.
  world.transfer(1, 0, 2);
  world.run(500);
  world[1].host->disk_space(disk_state::low);
  world.run(5'500);
  EXPECT_FALSE(world[1].cache_validity->serves());
  // With two full disks, no other node can serve the clients better.
  world[2].host->disk_space(disk_state::low);
  world.run(3'000);
  EXPECT_TRUE(world[1].cache_validity->serves());
}

TEST_F(lead_placement_test, hanging_disk_loses_leadership_within_a_second) {
  world[1].disk_hangs = true;
  world.propose(3, 0, {"a"});
  world.run(900);
  EXPECT_EQ(world.leaders(), "223");
}

TEST_F(lead_placement_test, replaces_a_leader_whose_applier_hangs) {
  world[1].applier_hangs = true;
  // Node 1 cannot apply the no-op entry of its new term, so it never accepts
  // proposals as leader.
  world.transfer(2, 1, 1);
  world.run(100);
  auto waiting = world.propose(3, 1, {"a"});
  world.run(3'200);
  EXPECT_EQ(world.leaders(), "223");
  EXPECT_EQ(*waiting, errc::none);
}

TEST(silent_applier_test, is_detected_while_the_other_appliers_work) {
  host_limits limits;
  limits.appliers = 4;
  test::member_world world{4, limits};
  world.form_cluster();
  // Node 1 leads the groups 0 and 3, which have different appliers.
  const auto work_for = [&](int ms) {
    for (; ms > 0; ms -= 50) {
      world.propose(3, 1, {"a"});
      world.propose(3, 3, {"b"});
      world.run(50);
    }
  };
  work_for(3'000);
  ASSERT_EQ(world.leaders(), "1231");
  world[1].hanging_group = 3;
  const auto stuck = world.history(1, 3);
  work_for(3'000);
  EXPECT_EQ(world.history(1, 3), stuck);
  EXPECT_EQ(world.history(1, 1), std::string(120, 'a'));
  EXPECT_EQ(world.leaders().find_first_of("1-"), std::string::npos)
    << world.leaders();
}

TEST_F(lead_placement_test, replaces_a_leader_whose_clock_is_hours_ahead) {
  world[1].clock_lead = 7'200'000;
  world.run(200);
  EXPECT_EQ(world.leaders(), "223");
  EXPECT_TRUE(world[1].host->snapshot().clock_ahead);
  // Two clocks now agree, so the clock of node 3 counts as the wrong one.
  world[2].clock_lead = 7'200'000;
  world.form_cluster();
}

TEST_F(lead_placement_test, wrong_clock_stays_wrong_after_another_crash) {
  world[3].clock_lead = 7'200'000;
  world.run(200);
  world.kill(2);
  world.run(5'000);
  EXPECT_EQ(world.leaders(), "111");
  EXPECT_TRUE(world[3].host->snapshot().clock_ahead);
  for (const node_id id : {1U, 3U})
    EXPECT_FALSE(world[id].host->snapshot().clocks_agree);
}

TEST_F(lead_placement_test, prefers_a_wrong_clock_to_a_full_disk) {
  world[3].clock_lead = 14'400'000;
  world.run(200);
  world[2].clock_lead = 7'200'000;
  world.run(2'000);
  ASSERT_EQ(world.leaders(), "111");
  world[1].host->disk_space(disk_state::low);
  world.run(2'000);
  EXPECT_EQ(world.leaders(), "223");
  auto sent = world.propose(2, 0, {"a"});
  world.run(2'000);
  EXPECT_EQ(*sent, errc::none);
  EXPECT_EQ(world.leaders(), "223");
}

TEST_F(lead_placement_test, prefers_the_node_that_reaches_both_others) {
  world.link(1, 2, false);
  auto across = world.propose(1, 1, {"a"});
  world.run(2'000);
  EXPECT_EQ(*across, errc::none);
  world.run(5'000);
  EXPECT_EQ(world.leaders(), "333");
  world.link(1, 2, true);
  world.form_cluster();
}

TEST_F(lead_placement_test, gives_no_group_to_a_node_that_lags_in_another) {
  world.kill(3);
  world.run(2'500);
  world.propose(2, 1, {"a"});
  world.run(1'500);
  world.start(3);
  world.lanes(2, 3, false);
  world.run(3'000);
  EXPECT_EQ(world.leaders(), "121");
  EXPECT_FALSE(world[3].cache_validity->serves());
  world.lanes(2, 3, true);
  world.form_cluster();
  EXPECT_TRUE(world[3].cache_validity->serves());
}

TEST_F(lead_placement_test, waits_longer_after_each_crash) {
  for (auto wait : {1'000, 5'000, 25'000}) {
    world.kill(3);
    world.run(2'500);
    world.start(3);
    world.run(wait - 200);
    EXPECT_EQ(world.leaders(), "121");
    world.run(700);
    EXPECT_EQ(world.leaders(), "123");
  }
}

TEST_F(lead_placement_test, does_not_wait_longer_after_orderly_stops) {
  for (int i = 0; i < 3; ++i) {
    world.hand_over(3);
    world.settle();
    world.kill(3);
    world.run(500);
    world.form_cluster();
  }
}

TEST_F(lead_placement_test, stops_moving_leaders_if_links_keep_failing) {
  auto fail_each_link_of_node_3 = [this] {
    std::set<std::string> seen;
    for (node_id id : {1U, 2U}) {
      for (auto up : {false, true}) {
        world.link(id, 3, up);
        world.run(1'500);
        seen.insert(world.leaders());
      }
    }
    return seen.size();
  };
  EXPECT_GT(fail_each_link_of_node_3(), 1U);
  fail_each_link_of_node_3();
  EXPECT_EQ(fail_each_link_of_node_3(), 1U);
  // A link that stays down still moves all groups to the third node.
  world.link(2, 3, false);
  world.run(2'500);
  EXPECT_EQ(world.leaders(), "111");
}

TEST_F(lead_placement_test, far_member_leads_no_group_until_it_is_near) {
  world[3].far = true;
  world.run(12'000);
  EXPECT_EQ(world.leaders(), "123");
  for (int i = 0; i < 3; ++i) {
    world.run(7'000);
    EXPECT_EQ(world.leaders(), "121");
  }
  world[3].far = false;
  world.run(3'000);
  EXPECT_EQ(world.leaders(), "123");
}

TEST_F(lead_placement_test, equally_far_members_stay_balanced) {
  world[2].far = world[3].far = true;
  world.run(20'000);
  EXPECT_EQ(world.leaders(), "123");
}

} // namespace jindou::cluster
