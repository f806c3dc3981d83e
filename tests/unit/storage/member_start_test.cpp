#include "storage/copies/restore.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <filesystem>

namespace jindou::storage {

namespace {

using test::says;

class member_start_test : public testing::Test {
protected:
  void SetUp() override {
    ASSERT_EQ(founder.open(), "");
  }

  static std::string open_with(test::member_store& x, const char* members) {
    test::edit(x.drv.options.config)->cluster.members = members;
    return x.open();
  }

  /// Restores a backup of the bootstrap node into `into`. Returns the error
  /// text, or an empty string on success.
  std::string copy(const test::member_store& into,
                   const restore_target& to) const {
    test::temp_folder backup;
    auto go_on = [](auto, auto) { return true; };
    founder.sql("PRAGMA wal_checkpoint(TRUNCATE)");
    std::filesystem::copy_file(founder.tables.path,
                               copy_store_path(backup.path()));
    EXPECT_TRUE(seal_copy(backup.path(), 5, go_on));
    auto done = restore(backup.path(), into.folder.path(), go_on, to);
    return done ? "" : done.error().context;
  }

  static constexpr auto two_first = "2@127.0.0.1:2,1@127.0.0.1:1,3@127.0.0.1:3";
  const restore_target as_guest{2, "c", {1, 2, 3}};
  test::member_store founder{1};
  test::member_store guest{2};
};

} // namespace

TEST_F(member_start_test,
       makes_a_sole_voter_of_the_first_and_guests_of_others) {
  ASSERT_EQ(guest.open(), "");
  EXPECT_EQ(restored_of(founder.start()).first_members.all.size(), 1U);
  EXPECT_TRUE(restored_of(guest.start()).first_members.all.empty());
  EXPECT_EQ(founder.start().cut.apply_schema, state_by_log);
}

TEST_F(member_start_test, comes_back_as_another_replica_after_a_lost_disk) {
  test::member_store again{1};
  ASSERT_EQ(again.open(), "");
  EXPECT_NE(again.start().row.replica_id, founder.start().row.replica_id);
}

TEST_F(member_start_test, knows_its_company_after_a_restart) {
  for (auto* x : {&founder, &guest}) {
    ASSERT_EQ(x->open(), "");
    x->run(x->bootstrap());
    x->cut();
    ASSERT_EQ(x->open(), "");
    EXPECT_EQ(restored_of(x->start()).first_members.all.size(), 3U);
    x->sql("UPDATE replica SET replica_id = 9 WHERE grp = 1");
    EXPECT_TRUE(says(x->open(), "replica 9 is no"));
  }
}

TEST_F(member_start_test, refuses_a_list_that_names_another_founder) {
  EXPECT_TRUE(says(open_with(founder, two_first), "list node 1 first"));
  ASSERT_EQ(guest.open(), "");
  EXPECT_TRUE(says(open_with(guest, two_first), "follows another founder"));
  EXPECT_TRUE(says(open_with(guest, ""), "set cluster.members"));
  EXPECT_EQ(open_with(founder, ""), "") << "nobody has joined it yet";
}

TEST_F(member_start_test, refuses_other_members_once_the_founding_is_durable) {
  founder.run(founder.bootstrap());
  EXPECT_TRUE(says(open_with(founder, ""), "--alone"));
  EXPECT_TRUE(
    says(open_with(founder, "1@127.0.0.1:1,2@127.0.0.1:2,4@127.0.0.1:3"),
         "founded with nodes 1, 2, 3"));
  EXPECT_EQ(open_with(founder, test::member_store::three), "");
}

TEST_F(member_start_test, names_the_right_cluster_and_node) {
  test::edit(founder.drv.options.config)->cluster.id = "d";
  EXPECT_TRUE(says(founder.open(), "cluster c, but cluster.id is d"));
  test::edit(founder.drv.options.config)->node.id = 2;
  EXPECT_TRUE(says(founder.open(), "node 1, but node.id is 2"));
}

TEST_F(member_start_test, refuses_a_boot_that_proposals_cannot_name) {
  founder.sql("UPDATE store_meta SET value = 262142 WHERE name = 'boot_id'");
  EXPECT_EQ(founder.open(), "");
  EXPECT_TRUE(says(founder.open(), "at most 262143 times"));
  EXPECT_EQ(open_with(founder, ""), "");
}

TEST_F(member_start_test, makes_a_guest_of_a_copy_that_goes_on_as_the_founder) {
  founder.run(founder.message("1"));
  founder.cut();
  ASSERT_EQ(copy(guest, as_guest), "");
  ASSERT_EQ(guest.open(), "");
  EXPECT_TRUE(guest.start().members().all.empty());
  EXPECT_NE(guest.start().row.replica_id, founder.start().row.replica_id);
  EXPECT_EQ(guest.drv.report.founder_uuid, founder.drv.report.data_uuid);
  auto again = founder.message("1");
  EXPECT_EQ(guest.run(again), founder.run(again));
  EXPECT_EQ(guest.replica().mark().digest, founder.replica().mark().digest);
}

TEST_F(member_start_test, refuses_a_copy_whose_tail_is_left_to_options) {
  founder.sql("UPDATE cut SET dd_records = 0 WHERE rep = 2");
  ASSERT_EQ(founder.open(), "");
  EXPECT_TRUE(says(copy(guest, as_guest), "too old"));
  founder.run(founder.message("1"));
  founder.run(founder.window({}));
  EXPECT_TRUE(says(copy(guest, as_guest), "too old"));
  founder.cut();
  EXPECT_EQ(copy(guest, as_guest), "");
}

TEST_F(member_start_test, refuses_a_copy_that_could_not_follow_or_would_vote) {
  EXPECT_TRUE(says(copy(guest, {2, "d", {1, 2, 3}}), "of cluster c"));
  EXPECT_TRUE(says(copy(guest, {2, "c", {3, 2, 1}}), "of node 1"));
  EXPECT_TRUE(says(copy(guest, {2, "c", {}, true}), "remove cluster.id"));
  EXPECT_TRUE(says(copy(guest, {2, "d", {1, 2, 3}, true}), "cluster.members"));
  founder.run(founder.bootstrap());
  EXPECT_TRUE(says(copy(guest, as_guest), "no copy can take"));
  EXPECT_TRUE(says(copy(guest, {}), "no copy can take"));
}

TEST_F(member_start_test, makes_a_new_cluster_of_one_from_a_member) {
  founder.run(founder.bootstrap());
  founder.run(founder.message("1"));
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
    founder.cut();
  }
}

TEST_F(member_start_test, could_not_restore_the_backup_of_any_node_but_1) {
  founder.sql("UPDATE store_meta SET value = 2 WHERE name = 'node_id'");
  ASSERT_EQ(copy(guest, {}), "");
  EXPECT_EQ(open_with(guest, ""), "");
}

} // namespace jindou::storage
