#include "cluster/member/changes/next_change.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

using step_kind = raft::member_change::what;

/// Node 1 leads. Each node's replica has ten times its id.
class next_change_test : public ::testing::Test {
protected:
  static node_facts healthy(node_id node) {
    return {node, member_state::active, node * 10ULL, true, true, false, true};
  }

  std::optional<raft::member_change> next() const {
    return next_change(now, others);
  }

  std::vector<raft::member> now{{10, 1}, {20, 2}, {30, 3}};
  std::vector<node_facts> others{healthy(2), healthy(3)};
};

} // namespace

TEST_F(next_change_test, removes_the_old_replica_before_it_adds_the_new_one) {
  EXPECT_FALSE(next());
  others[1].replica = 31;
  EXPECT_EQ(next(), (raft::member_change{step_kind::remove, 30, 3}));
  now.pop_back();
  EXPECT_EQ(next(), (raft::member_change{step_kind::add_learner, 31, 3}));
  now.push_back({31, 3, raft::member_role::learner});
  EXPECT_EQ(next(), (raft::member_change{step_kind::promote, 31, 3}));
  others[1].caught_up = false;
  EXPECT_FALSE(next());
}

TEST_F(next_change_test, keeps_a_leaving_voter_that_the_majority_needs) {
  others[1].state = member_state::leaving;
  others[0].alive = false;
  EXPECT_FALSE(next());
  others[0].alive = true;
  EXPECT_EQ(next(), (raft::member_change{step_kind::remove, 30, 3}));
  others[1].lease_expired = false;
  EXPECT_FALSE(next());
}

TEST_F(next_change_test, keeps_a_lost_voter_but_not_a_lost_learner) {
  others[1] = {3, member_state::lost, 0, false, false, false, true};
  EXPECT_FALSE(next());
  now[2].role = raft::member_role::learner;
  EXPECT_EQ(next(), (raft::member_change{step_kind::remove, 30, 3}));
}

} // namespace jindou::cluster
