#include "tests/unit/storage/member_store.hpp"
#include "tests/unit/storage/restore_copy.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

using test::says;

class member_start_test : public testing::Test {
protected:
  void SetUp() override {
    // The bootstrap node is a single node that starts to grow.
    ASSERT_EQ(open_with(bootstrap_node, ""), "");
    ASSERT_EQ(open_with(bootstrap_node, test::member_store::three), "");
  }

  static std::string open_with(test::member_store& x, const char* members) {
    test::edit(x.drv.options.config)->cluster.members = members;
    return x.open();
  }

  /// Restores a backup of the bootstrap node into `into`. Returns the error
  /// text, or an empty string on success.
  std::string copy(const test::member_store& into,
                   const restore_target& to) const {
    return test::restore_copy(bootstrap_node, into, to);
  }

  static constexpr auto two_first = "2@127.0.0.1:2,1@127.0.0.1:1,3@127.0.0.1:3";
  const restore_target as_learner{2, "c", {1, 2, 3}};
  test::member_store bootstrap_node{1};
  test::member_store learner{2};
};

} // namespace

TEST_F(member_start_test, starts_blank_with_several_members) {
  for (node_id node : {1U, 2U}) {
    test::member_store x{node};
    ASSERT_EQ(x.open(), "");
    EXPECT_TRUE(restored_of(x.start()).first_members.all.empty());
    EXPECT_EQ(x.start().cut.apply_schema, state_by_log);
    EXPECT_EQ(open_with(x, two_first), "");
    EXPECT_TRUE(says(open_with(x, ""), "set cluster.members"));
  }
}

TEST_F(member_start_test, starts_as_the_sole_voter_with_one_member) {
  test::member_store x{1, "1@127.0.0.1:1"};
  ASSERT_EQ(x.open(), "");
  EXPECT_TRUE(x.start().members_are_only(1));
}

TEST_F(member_start_test, comes_back_as_another_replica_after_a_lost_disk) {
  test::member_store again{2};
  ASSERT_EQ(learner.open(), "");
  ASSERT_EQ(again.open(), "");
  EXPECT_NE(again.start().row.replica_id, learner.start().row.replica_id);
}

TEST_F(member_start_test, remembers_the_members_after_a_restart) {
  for (auto* x : {&bootstrap_node, &learner}) {
    ASSERT_EQ(x->open(), "");
    x->run(x->bootstrap());
    x->state_checkpoint();
    ASSERT_EQ(x->open(), "");
    EXPECT_EQ(restored_of(x->start()).first_members.all.size(), 3U);
    x->sql("UPDATE replica SET replica_id = 9 WHERE grp = 1");
  }
  EXPECT_TRUE(says(bootstrap_node.open(), "replica 9 is not the only voter"));
  EXPECT_EQ(learner.open(), "") << "a replica need not be a member yet";
}

TEST_F(member_start_test, lets_a_single_node_grow_in_any_order) {
  bootstrap_node.run(bootstrap_node.message("1"));
  EXPECT_EQ(open_with(bootstrap_node, two_first), "");
  EXPECT_EQ(open_with(bootstrap_node, ""), "") << "nobody has joined it yet";
  test::member_store same{1, two_first};
  ASSERT_EQ(copy(same, {1, "c", {2, 1, 3}}), "");
  ASSERT_EQ(same.open(), "");
  EXPECT_TRUE(same.start().members_are_only(1));
}

TEST_F(member_start_test, rejects_a_restored_learner_that_is_listed_first) {
  bootstrap_node.run(bootstrap_node.message("1"));
  ASSERT_EQ(copy(learner, as_learner), "");
  EXPECT_TRUE(
    says(open_with(learner, two_first), "join another bootstrap node"));
}

TEST_F(member_start_test, rejects_other_members_after_the_bootstrap) {
  bootstrap_node.run(bootstrap_node.bootstrap());
  EXPECT_TRUE(says(open_with(bootstrap_node, ""), "--alone"));
  EXPECT_TRUE(
    says(open_with(bootstrap_node, "1@127.0.0.1:1,2@127.0.0.1:2,4@127.0.0.1:3"),
         "bootstrapped with nodes 1, 2, 3"));
  EXPECT_EQ(open_with(bootstrap_node, test::member_store::three), "");
}

TEST_F(member_start_test, names_the_right_cluster_and_node) {
  test::edit(bootstrap_node.drv.options.config)->cluster.id = "d";
  EXPECT_TRUE(says(bootstrap_node.open(), "cluster c, but cluster.id is d"));
  test::edit(bootstrap_node.drv.options.config)->node.id = 2;
  EXPECT_TRUE(says(bootstrap_node.open(), "node 1, but node.id is 2"));
}

TEST_F(member_start_test, refuses_a_boot_that_proposals_cannot_name) {
  bootstrap_node.sql(
    "UPDATE store_meta SET value = 262142 WHERE name = 'boot_id'");
  EXPECT_EQ(bootstrap_node.open(), "");
  EXPECT_TRUE(says(bootstrap_node.open(), "at most 262143 times"));
  EXPECT_EQ(open_with(bootstrap_node, ""), "");
}

TEST_F(member_start_test, restores_a_learner_that_applies_identically) {
  bootstrap_node.run(bootstrap_node.message("1"));
  bootstrap_node.state_checkpoint();
  ASSERT_EQ(copy(learner, as_learner), "");
  ASSERT_EQ(learner.open(), "");
  EXPECT_TRUE(learner.start().members().all.empty());
  EXPECT_NE(learner.start().row.replica_id,
            bootstrap_node.start().row.replica_id);
  EXPECT_EQ(learner.drv.report.founder_uuid,
            bootstrap_node.drv.report.data_uuid);
  auto again = bootstrap_node.message("1");
  EXPECT_EQ(learner.run(again), bootstrap_node.run(again));
  EXPECT_EQ(learner.replica().mark().digest,
            bootstrap_node.replica().mark().digest);
}

TEST_F(member_start_test, rejects_a_copy_without_a_duplicate_window) {
  bootstrap_node.sql("UPDATE cut SET dd_records = 0 WHERE rep = 2");
  ASSERT_EQ(bootstrap_node.open(), "");
  EXPECT_TRUE(says(copy(learner, as_learner), "too old"));
  bootstrap_node.run(bootstrap_node.message("1"));
  bootstrap_node.run(bootstrap_node.window({}));
  EXPECT_TRUE(says(copy(learner, as_learner), "too old"));
  bootstrap_node.state_checkpoint();
  EXPECT_EQ(copy(learner, as_learner), "");
}

TEST_F(member_start_test, refuses_a_copy_that_could_not_follow_or_would_vote) {
  EXPECT_TRUE(says(copy(learner, {2, "d", {1, 2, 3}}), "from cluster c"));
  EXPECT_TRUE(says(copy(learner, {2, "c", {3, 2, 1}}), "from node 1"));
  EXPECT_TRUE(says(copy(learner, {2, "c", {}, true}), "Remove cluster.id"));
  EXPECT_TRUE(
    says(copy(learner, {2, "d", {1, 2, 3}, true}), "cluster.members"));
  bootstrap_node.run(bootstrap_node.bootstrap());
  EXPECT_TRUE(says(copy(learner, as_learner), "cannot replace a member"));
  EXPECT_TRUE(says(copy(learner, {}), "`member replace`"));
}

TEST_F(member_start_test, makes_a_new_cluster_of_one_from_a_member) {
  bootstrap_node.run(bootstrap_node.bootstrap());
  bootstrap_node.run(bootstrap_node.message("1"));
  // The membership entry comes after the state checkpoint in the first
  // iteration, and before it in the second.
  for (auto schema : {state_by_log, state_by_copy}) {
    test::member_store alone{7, ""};
    test::edit(alone.drv.options.config)->cluster.id = "";
    ASSERT_EQ(copy(alone, {7, "", {}, true}), "");
    ASSERT_EQ(alone.open(), "");
    EXPECT_NE(alone.drv.report.cluster_id, "c");
    EXPECT_EQ(alone.start().members().all,
              (std::vector<raft::member>{{alone.start().row.replica_id, 7}}));
    EXPECT_EQ(alone.start().last(), 3U);
    EXPECT_EQ(alone.start().cut.apply_schema, schema);
    bootstrap_node.state_checkpoint();
  }
}

TEST_F(member_start_test, restores_the_backup_of_a_node_other_than_1) {
  test::member_store second{2, ""};
  ASSERT_EQ(second.open(), "");
  ASSERT_EQ(test::restore_copy(second, learner, {}), "");
  EXPECT_EQ(open_with(learner, ""), "");
}

} // namespace jindou::storage
