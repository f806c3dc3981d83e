#include "cluster/member/lead_choice.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(lead_choice_test, default_leader_must_be_up_to_date_and_stable) {
  contender leader{.willing = true};
  std::vector<contender> others{{.willing = true, .current = true}};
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

} // namespace jindou::cluster
