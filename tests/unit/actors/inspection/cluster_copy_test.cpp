#include "actors/inspection/alerts/cluster/cluster_copy.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace jindou::actors::inspection {
namespace {

/// The view of node 1, in a cluster of three.
class cluster_copy_test : public testing::Test {
protected:
  cluster_copy_test() {
    for (node_id id = 1; id <= 3; ++id) {
      auto& member = x.members.emplace_back();
      member.listed.address.node = id;
      member.alive = true;
      says(id, 0, 0);
    }
  }

  void says(node_id by, node_id of, std::uint64_t until_ms) {
    x.members[by - 1].profile = std::make_shared<member_profile>(
      member_profile{.offsite_node = of, .offsite_until_ms = until_ms});
    x.profile = x.members[0].profile;
  }

  raft_snapshot x;
};

TEST_F(cluster_copy_test, alerts_when_the_last_uploading_member_is_silent) {
  EXPECT_TRUE(gone_offsite_member(x).empty());
  says(2, 2, 40);
  says(3, 3, 50);
  x.members[2].alive = false;
  EXPECT_EQ(cluster_copy_of(x).until_ms, 50U);
  EXPECT_TRUE(gone_offsite_member(x).empty());
  x.members[1].alive = false;
  EXPECT_EQ(gone_offsite_member(x).size(), 1U);
}

TEST_F(cluster_copy_test, believes_others_only_about_an_unknown_member) {
  says(2, 3, 50);
  EXPECT_EQ(cluster_copy_of(x).node, 0U); // Node 3 has turned its copy off.
  x.members[2].profile = nullptr;
  x.members[2].alive = false;
  EXPECT_TRUE(cluster_copy_of(x).is_gone);
  x.members.pop_back();
  EXPECT_FALSE(cluster_copy_of(x).is_gone);
  says(1, 3, 50);
  EXPECT_TRUE(cluster_copy_of(x).is_gone);
}

TEST_F(cluster_copy_test, takes_no_safe_time_from_a_clock_that_is_ahead) {
  x.time_ms = 1'000'000;
  says(3, 3, x.time_ms + 3'600'000);
  EXPECT_EQ(cluster_copy_of(x).node, 3U);
  EXPECT_EQ(cluster_copy_of(x).until_ms, 0U);
  says(2, 2, x.time_ms - 1);
  EXPECT_EQ(cluster_copy_of(x).until_ms, x.time_ms - 1);
}

} // namespace
} // namespace jindou::actors::inspection
