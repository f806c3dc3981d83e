#include "cluster/member/lead_choice.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(lead_choice_test, default_leader_must_be_up_to_date_and_stable) {
  contender leader{.willing = true};
  std::vector<contender> others{
    {.willing = true, .current = true, .ready = true, .proven = true}};
  EXPECT_FALSE(choose_successor(leader, others, false));
  others[0].steady = true;
  EXPECT_EQ(choose_successor(leader, others, false), 0U);
  others[0].current = false;
  EXPECT_FALSE(choose_successor(leader, others, false));
}

TEST(lead_choice_test, chooses_a_lagging_voter_only_as_a_last_resort) {
  std::vector<contender> others{{.rank = 1, .willing = true},
                                {.rank = 2, .willing = true}};
  EXPECT_FALSE(choose_successor({}, others, false));
  EXPECT_EQ(choose_successor({}, others, true), 0U);
  others[1].current = true;
  EXPECT_EQ(choose_successor({}, others, true), 1U);
}

TEST(lead_choice_test, only_a_request_overrides_readiness_and_the_wait) {
  const contender leader{.willing = true};
  std::vector<contender> others{
    {.willing = true, .wished = true, .current = true, .steady = true}};
  for (auto ready : {false, true}) {
    others[0].ready = ready;
    others[0].proven = !ready;
    EXPECT_FALSE(choose_successor(leader, others, false));
  }
  others[0].ready = false;
  others[0].requested = true;
  EXPECT_EQ(choose_successor(leader, others, false), 0U);
}

TEST(lead_choice_test, stopping_leader_prefers_a_ready_voter) {
  const std::vector<contender> others{
    {.rank = 1, .willing = true, .current = true},
    {.rank = 2, .willing = true, .current = true, .ready = true}};
  EXPECT_EQ(choose_successor({}, others, true), 1U);
}

TEST(lead_choice_test, kept_groups_on_a_member_that_cannot_send_webhooks) {
  contender leader{.willing = true};
  const contender healthy{.willing = true,
                          .current = true,
                          .steady = true,
                          .ready = true,
                          .proven = true};
  std::vector others{healthy, healthy};
  others[0].webhooks = -1; // The default leader must not get the group back.
  others[1].rank = 2;
  EXPECT_FALSE(choose_successor(leader, others, false));
  EXPECT_EQ(choose_successor({}, others, true), 1U);
  others[1].webhooks = 1;
  EXPECT_EQ(choose_successor(leader, others, false), 1U);
  others[1].proven = false;
  EXPECT_FALSE(choose_successor(leader, others, false));
  others[1].proven = leader.wished = true;
  EXPECT_FALSE(choose_successor(leader, others, false));
}

TEST(lead_choice_test, substitute_with_a_slow_link_waits_for_the_backoff) {
  contender leader{.rank = 1, .hears = 1, .willing = true, .slow_links = 1};
  std::vector<contender> others{{.hears = 2,
                                 .willing = true,
                                 .current = true,
                                 .steady = true,
                                 .ready = true}};
  EXPECT_FALSE(choose_successor(leader, others, false));
  leader.slow_links = 0; // The link is down.
  EXPECT_EQ(choose_successor(leader, others, false), 0U);
  leader.slow_links = 1;
  leader.rank = 0;
  EXPECT_EQ(choose_successor(leader, others, false), 0U);
  leader.rank = 1;
  others[0].proven = true;
  EXPECT_EQ(choose_successor(leader, others, false), 0U);
  leader.is_new = true;
  EXPECT_FALSE(choose_successor(leader, others, false));
}

TEST(lead_choice_test, rounds_the_time_to_reach_a_majority) {
  EXPECT_EQ(majority_rtt({80, 0}, 3), 10);
  EXPECT_EQ(majority_rtt({200, 78, 1, 90}, 5), 80);
  EXPECT_EQ(majority_rtt({1}, 5), 0);
  EXPECT_EQ(majority_rtt({}, 1), 0);
}

TEST(lead_choice_test, compares_the_distance_with_the_best_member) {
  EXPECT_EQ(distance_of(0, 10), distance::unknown);
  EXPECT_EQ(distance_of(20, 10), distance::near);
  EXPECT_EQ(distance_of(30, 10), distance::medium);
  EXPECT_EQ(distance_of(80, 10), distance::far);
  EXPECT_EQ(distance_of(80, 60), distance::near);
}

} // namespace jindou::cluster
