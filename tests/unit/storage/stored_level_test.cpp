#include "messages/catalog/feature_tables.hpp"
#include "messages/log/state/content_epoch.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/raft/target_level.hpp"
#include "storage/schema/schema.hpp"
#include "tests/unit/storage/member_store.hpp"
#include "tests/unit/storage/restore_copy.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

/// Tests what the feature levels add to the store. The test leads group
/// 0 of a single node, whose store has the format of release 0.2.0.
class stored_level_test : public testing::Test {
protected:
  void SetUp() override {
    node.use_group(0);
    other.use_group(0);
    test::edit(other.drv.options.config)->cluster.id = "";
    ASSERT_EQ(node.open(), "");
    set_format(6);
    ASSERT_EQ(node.open(), "");
  }

  void set_format(int x) const {
    for (const auto* table : keyed::all_feature_tables())
      node.sql("DROP TABLE IF EXISTS " + std::string{table->name});
    if (format_of(node) == schema::version)
      node.sql(
        "DROP VIEW log; DROP TRIGGER log_row_delete; DROP TABLE log_part; "
        "ALTER TABLE log_row RENAME TO log");
    node.sql("DROP TABLE revision; DROP TABLE edit_request; "
             "DROP TABLE IF EXISTS row_journal; PRAGMA user_version = "
             + std::to_string(x));
  }

  static std::int64_t format_of(const test::member_store& x) {
    return *x.connect().number("PRAGMA user_version");
  }

  static member_list list(std::uint64_t version) {
    return {version, "origin", {{.address = {1, "a", 1}, .boot_above = 40}}};
  }

  static byte_vector put(test::member_store& x, std::uint64_t version) {
    return x.make(*command::decode(record_of(list(version))));
  }

  byte_vector level(feature_level x = newest_feature_level) {
    auto rec = level_record(x);
    auto body = record::body_of(rec);
    return node.make.other(record::kind::feature_level,
                           byte_vector{body.begin(), body.end()});
  }

  /// Returns a job that only keeps a member list.
  static log_job keep(std::uint64_t version) {
    log_job res;
    res.member_list = shared_bytes{encode(list(version))};
    return res;
  }

  /// Applies a membership of node 1 and `others`.
  void set_members(std::vector<raft::member> others) {
    others.insert(others.begin(), {node.start().row.replica_id, 1});
    raft::membership all{node.make.head().index + 1, std::move(others)};
    node.run(node.make.other(record::kind::membership, encode(all)));
  }

  /// Applies the entries after the state checkpoint, as a start does.
  static std::vector<errc> replay(test::member_store& x) {
    std::vector<errc> res;
    res.reserve(x.start().tail.size());
    std::vector<slot_id> changed;
    for (const auto& t : x.start().tail)
      res.push_back(
        apply(x.replica(), t.entry.bytes.span(), t.pos, changed)->error);
    return res;
  }

  /// Checks that `other` is a single node that can create a first member list.
  void expect_list_forgotten(node_id self) {
    ASSERT_EQ(other.open(), "");
    EXPECT_FALSE(other.drv.report.members);
    EXPECT_TRUE(other.start().members_are_only(self));
    EXPECT_EQ(other.start().cut.apply_schema, state_by_copy);
    replay(other);
    EXPECT_EQ(other.replica().mark().members.all.size(), 1U);
    EXPECT_EQ(other.replica().mark().feature_level, newest_feature_level);
    EXPECT_EQ(*control_value(other.replica().rows(), content_epoch_name),
              std::to_string(other.drv.report.restored_at));
    other.make = node.make;
    // The restore has used the next index for the epoch.
    other.make.other(record::kind::noop, {});
    EXPECT_EQ(other.run(put(other, 1)).error, errc::none);
  }

  std::string open_with(const char* members) {
    test::edit(node.drv.options.config)->cluster.members = members;
    return node.open();
  }

  test::member_store node{1, ""};
  test::member_store other{1, ""};
};

} // namespace

TEST_F(stored_level_test, keeps_format_6_until_the_level_entry) {
  node.run(put(node, 1));
  node.compact();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.format, 6);
  node.run(level(2));
  EXPECT_EQ(format_of(node), 8);
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.format, 8);
}

TEST_F(stored_level_test, keeps_format_8_until_the_entry_of_level_3) {
  node.run(level(2));
  node.run(put(node, 1));
  node.run(node.make(*command::decode(target_level_record(3))));
  ASSERT_TRUE(node.drv.flush({keep(1)}));
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.format, 8);
  EXPECT_EQ(node.drv.report.target_level, 3U);
  ASSERT_EQ(test::restore_copy(node, other, {}), "");
  EXPECT_EQ(format_of(other), 8);
  node.run(level(3));
  EXPECT_EQ(format_of(node), 9);
}

TEST_F(stored_level_test, gives_a_new_member_the_format_of_release_0_3_0) {
  test::member_store member{2};
  ASSERT_EQ(member.open(), "");
  EXPECT_EQ(format_of(member), 8);
  ASSERT_EQ(other.open(), "");
  EXPECT_EQ(format_of(other), schema::version);
}

TEST_F(stored_level_test, stops_at_a_level_that_it_does_not_know) {
  constexpr auto unknown = newest_feature_level + 1;
  auto rec = level(unknown);
  auto head = record::peek(rec);
  log_job job;
  job.append
    = {{head.index, head.term, head.kind, shared_bytes{byte_vector{rec}}}};
  auto written = node.drv.flush({job});
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().what, fault::newer_schema);
  EXPECT_EQ(format_of(node), 6);
  std::vector<slot_id> changed;
  auto applied = apply(node.replica(), rec, 1, changed);
  ASSERT_FALSE(applied);
  EXPECT_EQ(applied.error().context, unknown_level_text(unknown));
  node.sql("UPDATE cut SET feature_level = " + std::to_string(unknown));
  EXPECT_TRUE(test::says(node.open(), "Upgrade jindou on this node"));
}

TEST_F(stored_level_test, migrates_format_7_at_the_start) {
  node.run(level(2));
  node.compact();
  set_format(7);
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.format, 8);
  EXPECT_TRUE(node.replica().rows().revisions({}));
}

TEST_F(stored_level_test, migrates_again_after_a_rollback) {
  node.sql("CREATE TRIGGER fail BEFORE INSERT ON store_meta "
           "BEGIN SELECT RAISE(ABORT, 'fail'); END");
  EXPECT_FALSE(node.drv.flush({keep(1)}));
  node.sql("DROP TRIGGER fail");
  node.run(put(node, 1));
  EXPECT_EQ(format_of(node), 6);
  EXPECT_TRUE(node.drv.flush({keep(1)}));
  EXPECT_EQ(format_of(node), 8);
}

TEST_F(stored_level_test, keeps_the_format_in_a_restore) {
  ASSERT_EQ(test::restore_copy(node, other, {1, "", {}, true}), "");
  EXPECT_EQ(format_of(other), 6);
  ASSERT_EQ(other.open(), "");
  EXPECT_EQ(other.start().cut.apply_schema, state_by_log);
}

TEST_F(stored_level_test, checks_the_list_version_from_the_level_entry_on) {
  auto garbage = [this] {
    return node.make(command::control_put{std::string{member_list::name}, "x"});
  };
  const std::vector<errc> seen{
    node.run(garbage()).error,    node.run(put(node, 5)).error,
    node.run(level()).error,      node.run(put(node, 5)).error,
    node.run(put(node, 7)).error, node.run(garbage()).error,
    node.run(level(1)).error,     node.run(put(node, 4)).error,
    node.run(put(node, 6)).error};
  constexpr auto ok = errc::none;
  constexpr auto no = errc::not_allowed;
  EXPECT_EQ(seen, (std::vector{ok, ok, ok, no, no, no, ok, no, ok}));
  auto digest = node.replica().mark().digest;
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(restored_of(node.start()).level, first_feature_level);
  EXPECT_EQ(replay(node), seen);
  EXPECT_EQ(node.replica().mark().digest, digest);
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(restored_of(node.start()).level, newest_feature_level);
  EXPECT_EQ(node.run(put(node, 6)).error, no);
}

TEST_F(stored_level_test, reads_level_0_as_the_first_level) {
  node.sql("UPDATE cut SET feature_level = 0");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(restored_of(node.start()).level, first_feature_level);
}

TEST_F(stored_level_test, starts_with_the_newer_of_the_stored_lists) {
  EXPECT_FALSE(node.drv.report.members);
  node.run(put(node, 2));
  node.state_checkpoint();
  for (auto [kept, newer] : {std::pair{1U, 2U}, {3U, 3U}}) {
    ASSERT_TRUE(node.drv.flush({keep(kept)}));
    ASSERT_EQ(node.open(), "");
    ASSERT_TRUE(node.drv.report.members);
    EXPECT_EQ(*node.drv.report.members, list(newer));
  }
  EXPECT_EQ(node.drv.report.boot_id, 42U) << "two starts above boot_above";
  node.sql("UPDATE store_meta SET value = x'01' WHERE name = 'member_list'");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(*node.drv.report.members, list(2));
}

TEST_F(stored_level_test, runs_with_any_configured_members_once_it_has_a_list) {
  const auto* changed = "4@127.0.0.1:4,1@127.0.0.1:1";
  set_members({{8, 2}, {9, 3}});
  EXPECT_TRUE(test::says(open_with(changed), "upgrade finalize"));
  ASSERT_EQ(open_with(test::member_store::three), "");
  ASSERT_TRUE(node.drv.flush({keep(1)}));
  EXPECT_TRUE(test::says(open_with(""), "set cluster.members"));
  ASSERT_EQ(open_with(changed), "");
  replay(node);
  set_members({{8, 2, raft::member_role::learner}});
  EXPECT_TRUE(test::says(open_with(""), "set cluster.members"));
  ASSERT_EQ(open_with(changed), "");
  replay(node);
  set_members({});
  EXPECT_EQ(open_with(""), "") << "the cluster has shrunk to this node";
}

TEST_F(stored_level_test, forgets_the_members_in_a_restore_alone) {
  node.run(level());
  node.run(put(node, 1));
  set_members({{8, 2, raft::member_role::learner}});
  set_members({{8, 2}, {9, 3}});
  node.state_checkpoint();
  node.run(put(node, 2));
  set_members({{9, 3}});
  ASSERT_TRUE(node.drv.flush({keep(2)}));
  test::edit(other.drv.options.config)->node.id = 3;
  ASSERT_EQ(test::restore_copy(node, other, {3, "", {}, true}), "");
  expect_list_forgotten(3);
}

TEST_F(stored_level_test, forgets_the_list_in_the_restore_of_a_single_node) {
  node.run(level());
  node.run(put(node, 1));
  ASSERT_EQ(test::restore_copy(node, other, {}), "");
  expect_list_forgotten(1);
}

TEST_F(stored_level_test, keeps_the_state_in_the_restore_of_a_learner) {
  node.run(level());
  node.run(put(node, 1));
  node.state_checkpoint();
  set_members({{8, 2}});
  set_members({});
  node.run(put(node, 2));
  test::member_store learner{2};
  learner.use_group(0);
  ASSERT_EQ(test::restore_copy(node, learner, {2, "c", {1, 2, 3}}), "");
  ASSERT_EQ(learner.open(), "");
  replay(learner);
  EXPECT_EQ(learner.replica().mark().digest, node.replica().mark().digest);
  EXPECT_EQ(*control_value(learner.replica().rows(), member_list::name),
            *control_value(node.replica().rows(), member_list::name));
}

} // namespace jindou::storage
