#include "messages/raft/membership.hpp"
#include "storage/backup/restore/recent_digests.hpp"
#include "storage/backup/restore/replay.hpp"
#include "storage/backup/restore/restore.hpp"
#include "storage/offline/store_check.hpp"
#include "storage/schema/schema.hpp"
#include "tests/support/logged_store.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>

namespace jindou::storage::backup_log {

namespace {

/// The result of a replay, as a starting node would find it.
struct replayed_copy {
  replayed_copy(const test::logged_store& from, const std::string& base,
                std::uint64_t until_ms) {
    std::filesystem::copy_file(copy_store_path(base), folder / "store.db");
    auto done
      = replay(folder.path(), *read_manifest(base), {from.log_dir, until_ms},
               [](auto, auto) { return true; });
    if (!done) {
      failure = done.error().context;
      return;
    }
    report = *std::move(done);
    store = *offline_store::open(folder.path(), {},
                                 [](const auto& x) { ADD_FAILURE() << x; });
    messages = check_store(*store)->messages;
  }

  state_digest digest(group_id group) const {
    const auto& mark = store->replicas().at(group).mark();
    return {group, mark.applied, mark.digest};
  }

  test::temp_folder folder;
  std::string failure;
  replay_report report;
  std::unique_ptr<offline_store> store;
  std::uint64_t messages = 0;
};

class replay_test : public testing::Test {
protected:
  replayed_copy at(std::uint64_t until_ms) const {
    return {node, base, until_ms};
  }

  /// Adds a segment with one message to the log.
  void add_segment() {
    node.begin_segment();
    node.say(1, "x");
    node.end_batch();
  }

  test::logged_store node;
  std::string base;
};

} // namespace

TEST_F(replay_test, reaches_each_moment_in_all_groups) {
  node.say(1, "in a state checkpoint of the base");
  node.state_checkpoint(1);
  node.say(1, "in the tail of the base");
  base = node.make_base();
  std::vector<std::vector<state_digest>> wanted;
  const auto first_ms = node.now_ms + 1'000;
  for (unsigned i = 0; i < 7; ++i) {
    node.say(1 + i % 2, "later");
    wanted.push_back({node.digest(1), node.digest(2)});
    if (i == 3)
      node.begin_segment();
  }
  node.end_batch();
  for (unsigned i = 0; i < wanted.size(); ++i) {
    const auto x = at(first_ms + i * 1'000ULL + 999 * (i % 2ULL));
    ASSERT_EQ(x.failure, "");
    EXPECT_EQ((std::vector{x.digest(1), x.digest(2)}), wanted[i]);
    EXPECT_EQ(x.messages, i + 3);
    EXPECT_EQ(x.report.counts.entries, i + 2);
  }
}

TEST_F(replay_test, skips_the_entries_that_the_base_has) {
  const auto segment = node.begin_segment();
  node.say(1, "applied");
  node.state_checkpoint(1);
  node.say(1, "in the tail");
  base = node.make_base({test::logged_store::history_id, segment});
  node.say(1, "new");
  node.end_batch();
  const auto x = at(node.now_ms);
  EXPECT_EQ(x.digest(1), node.digest(1));
  EXPECT_EQ(x.messages, 3U);
  EXPECT_EQ(x.report.counts.entries, 2U);
}

TEST_F(replay_test, replaces_an_uncommitted_tail_and_raises_the_term) {
  node.write(node.message(1, "never committed"));
  node.write(node.message(1, "never committed"));
  base = node.make_base();
  node.drv.maker(1).head().index -= 2;
  node.drv.maker(1).head().term += 5;
  node.say(1, "of the new leader");
  node.end_batch();
  const auto x = at(node.now_ms);
  EXPECT_EQ(x.digest(1), node.digest(1));
  EXPECT_EQ(x.messages, 1U);
  EXPECT_EQ(x.store->report().replicas[1].row.hard_state.term, 7U);
}

TEST_F(replay_test, drops_a_tail_that_was_committed_after_the_moment) {
  const auto late = node.message(1, "late");
  const auto pos = node.write(late);
  base = node.make_base();
  node.now_ms += 5'000;
  node.commit(late, pos);
  node.end_batch();
  EXPECT_EQ(at(node.now_ms - 1).messages, 0U);
  EXPECT_EQ(at(node.now_ms).messages, 1U);
}

TEST_F(replay_test, keeps_the_tail_if_the_log_ends_before_the_base) {
  const auto segment = node.begin_segment();
  node.say(1, "logged");
  node.end_batch();
  node.say(1, "acknowledged, but lost with the end of the log");
  base = node.make_base({test::logged_store::history_id, segment});
  EXPECT_EQ(at(node.now_ms).messages, 2U);
  std::filesystem::remove(node.history.segment_path(segment));
  EXPECT_EQ(at(node.now_ms).messages, 2U);
}

TEST_F(replay_test, compares_the_digests_that_follow_the_moment) {
  base = node.make_base();
  node.say(1, "a");
  const auto early = node.digest(1);
  node.say(1, "b");
  const auto moment = node.now_ms;
  node.say(1, "c");
  node.end_batch();
  node.next.digests = {early, node.digest(1), node.digest(2)};
  node.end_batch();
  const auto x = at(moment);
  EXPECT_EQ(x.report.counts.digests, 2U);
  EXPECT_EQ(x.report.counts.unproved, 1U);
  EXPECT_EQ(at(node.now_ms).report.counts.digests, 3U);
  EXPECT_EQ(at(node.now_ms).report.counts.unproved, 0U);
}

TEST_F(replay_test, rejects_a_forged_entry_with_valid_checksums) {
  base = node.make_base();
  node.say(1, "true");
  --node.drv.maker(1).head().index;
  node.next.runs.back().records = {shared_bytes{node.message(1, "x", "other")}};
  node.next.digests = {node.digest(1)};
  node.end_batch();
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "differs from the digest"));
}

TEST_F(replay_test, never_crosses_a_missing_or_shortened_segment) {
  base = node.make_base();
  add_segment();
  const auto before = node.now_ms;
  add_segment();
  add_segment();
  const auto path = node.history.segment_path(2);
  std::filesystem::resize_file(path, std::filesystem::file_size(path) - 1);
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "does not continue"));
  std::filesystem::remove(path);
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "2.log is missing"));
  std::filesystem::copy_file(node.history.segment_path(3), path);
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "another place"));
  const auto x = at(before);
  EXPECT_EQ(x.messages, 1U);
  EXPECT_EQ(x.report.read_until_ms, before);
}

TEST_F(replay_test, rejects_a_log_that_does_not_continue_the_base) {
  base = node.make_base({test::logged_store::history_id, 2});
  add_segment();
  add_segment();
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "begins after the end"));
  test::logged_store other;
  base = other.make_base();
  EXPECT_TRUE(test::says(at(node.now_ms).failure, "another store"));
}

TEST_F(replay_test, rejects_the_level_of_a_later_release) {
  base = node.make_base();
  const auto rec = node.drv.maker(1).level(newest_feature_level + 1);
  node.next.runs = {{1, 2, node.now_ms, {shared_bytes{rec}}}};
  node.end_batch();
  EXPECT_EQ(at(node.now_ms).failure,
            unknown_level_text(newest_feature_level + 1));
}

TEST_F(replay_test, leaves_no_tail_and_a_short_journal_after_a_long_log) {
  base = node.make_base();
  // These entries need not be in the node's own store.
  for (unsigned i = 0; i < 12'000; ++i) {
    const auto channel = "g" + std::to_string(i % 3'000);
    node.commit(node.message(1, std::string(100, 'x'), channel), i + 1);
    if (i % 1'000 == 999) {
      node.next.digests = {node.digest(1)};
      node.end_batch();
    }
  }
  const auto x = at(node.now_ms);
  EXPECT_EQ(x.messages, 12'000U);
  EXPECT_EQ(x.report.counts.digests, 12U);
  const auto& found = x.store->report();
  EXPECT_EQ(found.replicas[1].cut.applied, node.digest(1).index);
  EXPECT_GE(found.replicas[1].cut.cut_no, 3U);
  EXPECT_EQ(found.clean_pos + 1, found.next_position);
  EXPECT_LT(x.store->replicas().at(1).fold().waiting(), 1'024U);
}

// Only then can a group's duplicate window leave the memory before the next one
// grows.
TEST_F(replay_test, ends_each_group_before_it_begins_the_next) {
  base = node.make_base();
  const auto begin = node.drv.report.next_position;
  constexpr unsigned count = 3'000;
  for (unsigned i = 0; i < 2 * count; ++i)
    node.commit(node.message(2 - (i % 2), std::string(500, 'x')), begin + i);
  node.next.digests = {node.digest(1), node.digest(2)};
  node.end_batch();
  const auto x = at(node.now_ms);
  ASSERT_EQ(x.failure, "");
  EXPECT_EQ((std::vector{x.digest(1), x.digest(2)}),
            (std::vector{node.digest(1), node.digest(2)}));
  state_tables tables{x.store->db()};
  const auto first = x.store->report().next_position - (2ULL * count);
  for (unsigned i = 0; i < 2 * count; ++i)
    ASSERT_EQ(record::peek(*tables.record_at(first + i)).group, 1 + i / count);
  EXPECT_FALSE(std::filesystem::exists(x.folder / "spool-1-0"));
}

TEST_F(replay_test, restores_the_marks_of_a_base_in_a_compaction) {
  node.commit(node.drv.maker(1).newest_level());
  const auto read_to = [this](std::uint32_t seq) {
    node.now_ms += 1'000;
    command::marks_put x;
    for (int i = 0; i < 600; ++i) {
      x.conversations.push_back({std::to_string(i), {2, "g"}, seq, true});
      if (x.size() == 100)
        node.commit(node.drv.maker(1)(std::exchange(x, {})));
    }
    node.next.digests = {node.digest(1)};
    node.end_batch();
    return std::pair{node.now_ms, node.digest(1)};
  };
  read_to(1);
  node.state_checkpoint(1);
  node.replica(1).begin_fold();
  const auto step = node.replica(1).next_fold_step();
  ASSERT_TRUE(node.drv.store->flush({nullptr, &step, {}, {}}));
  ASSERT_NE(node.replica(1).row_journal().steps_left(), 0U);
  base = node.make_base();
  read_to(1); // It changes nothing if the base has all rows.
  const auto [time, digest] = read_to(2);
  read_to(3);
  const auto x = at(time);
  ASSERT_EQ(x.failure, "");
  EXPECT_EQ(x.digest(1), digest);
  auto& db = x.store->db();
  EXPECT_EQ(*db.number("SELECT count(*) FROM conversation WHERE read_to = 2"),
            600);
  EXPECT_EQ(*db.number("SELECT count(*) FROM row_journal"), 0);
}

TEST(replay_of_member_test, migrates_at_a_level_and_needs_alone) {
  test::logged_store node{test::member_store::three};
  const auto base = node.make_base();
  for (group_id group = 0; group <= 2; ++group) {
    auto& make = node.drv.maker(group);
    const auto id = node.drv.start_of(group).row.replica_id;
    const raft::membership all{2, {{id, 1}, {id + 1, 2}, {id + 2, 3}}};
    node.commit(make.other(record::kind::membership, encode(all)));
    node.commit(make.newest_level());
  }
  node.say(1, "at the newest level");
  node.end_batch();
  test::member_store into{1, ""};
  test::edit(into.drv.options.config)->cluster.id = "";
  const auto restore_as = [&](const restore_target& to) {
    const auto done = store_restore::begin(into.folder.path())
                        ->run({base, replay_order{node.log_dir, node.now_ms}},
                              to, {}, [](auto, auto) { return true; });
    EXPECT_FALSE(std::filesystem::exists(into.folder / "restore.work"));
    return done ? "" : done.error().context;
  };
  EXPECT_TRUE(test::says(restore_as({}), "Use --alone"));
  ASSERT_EQ(restore_as({.alone = true}), "");
  ASSERT_EQ(into.open(), "");
  EXPECT_LT(node.drv.report.format, schema::version);
  EXPECT_EQ(into.drv.report.format, schema::version);
  EXPECT_TRUE(into.start().members_are_only(1));
  EXPECT_EQ(into.start().cut.digest, node.digest(1).digest);
}

TEST_F(replay_test, prefers_the_newer_secrets) {
  base = node.make_base();
  test::temp_folder newer;
  test::temp_folder into;
  std::ofstream{base + "/manager.token"} << "old";
  std::ofstream{base + "/look.secret"} << "only old";
  std::ofstream{newer / "manager.token"} << "new";
  const auto done = store_restore::begin(into.path())
                      ->run({base, replay_order{node.log_dir}, newer.path()},
                            {}, {}, [](auto, auto) { return true; });
  ASSERT_TRUE(done) << done.error().context;
  EXPECT_TRUE(done->differing_secrets.empty());
  std::string token;
  std::ifstream{into / "manager.token"} >> token;
  EXPECT_EQ(token, "new");
  EXPECT_TRUE(std::filesystem::exists(into / "look.secret"));
}

TEST(restore_work_test, goes_when_the_next_process_locks_the_directory) {
  const test::temp_folder dir;
  std::filesystem::create_directories(dir / "restore.work/replay");
  std::ofstream{dir / "restore.work/replay/store.db"} << "of a killed restore";
  EXPECT_TRUE(data_folder::open(dir.path()));
  EXPECT_FALSE(std::filesystem::exists(dir / "restore.work"));
}

TEST(recent_digests_test, keeps_a_limited_number) {
  recent_digests all{10, 10};
  for (std::uint64_t i = 11; i <= 10 + recent_digests::count_max; ++i)
    all.add(i);
  EXPECT_EQ(all.take(10), std::nullopt);
  EXPECT_EQ(all.take(11 + recent_digests::count_max), std::nullopt);
  EXPECT_EQ(all.take(11), 11U);
  EXPECT_EQ(all.take(500), 500U);
  EXPECT_EQ(all.take(500), 500U);
  EXPECT_EQ(all.take(499), std::nullopt);
}

} // namespace jindou::storage::backup_log
