#include "messages/tables/feature_rows.hpp"
#include "storage/chat/users/scans/user_scan.hpp"
#include "storage/offline/offline_store.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"
#include "tests/unit/storage/snapshots/snapshot_store.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <cstdio>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// Lets 600 users read a group. Their rows fill three compaction steps.
void read_in_crowd(test::member_store& node, std::uint32_t seq,
                   test::member_store* copy = nullptr) {
  command::marks_put x;
  for (int i = 0; i < 600; ++i) {
    x.conversations.push_back({std::to_string(i), {2, "g"}, seq, true});
    if (x.size() < 100)
      continue;
    const auto rec = node.make(std::exchange(x, {}));
    node.run(rec);
    if (copy != nullptr)
      copy->run(rec);
  }
}

std::vector<row_values> crowd_of(replica_store& x) {
  auto res = *x.rows().values(rows_with<conversation_row>(), SIZE_MAX);
  const auto changes
    = *x.rows().values(rows_with<keyed::conversation_change_row>(), SIZE_MAX);
  res.insert(res.end(), changes.begin(), changes.end());
  return res;
}

/// Leaves old rows in the tables, and newer ones in the journal.
void journal_crowd(test::snapshot_store& node) {
  node.found();
  node.run(node.make.newest_level());
  read_in_crowd(node, 1);
  node.save_to_tables();
  read_in_crowd(node, 2);
  node.run(node.make(command::conversations_drop{{2, "g"}, {"7", "599"}}));
  node.state_checkpoint();
}

/// One of the 32 Raft groups of a node with 32,000 users. It has the 40 chats
/// of 1,000 users, and the receipts of 4,000 chats with 10 members each.
class crowded_group {
public:
  explicit crowded_group(feature_level level) {
    world_.begin_at_level(level);
    for (std::uint64_t i = 0; i < 40'000; ++i) {
      mark(i * 7'919 % 40'000, i * 7'919 % 40'000);
      if (i % 5'000 == 4'999)
        node_.save_to_tables();
    }
    EXPECT_TRUE(node_.drv.store->checkpoint());
    node_.save_to_tables();
  }

  /// Adds random marks until `is_done`, with a state checkpoint at every 1,024
  /// rows. A compaction begins at the smallest size at which it can.
  double pages_per_mark(const auto& is_done) {
    const auto before = node_.drv.store->wal_pages();
    auto& journal = node_.replica().row_journal();
    while (!is_done(marks_, compactions_)) {
      for (; node_.replica().open_rows() < 1'024; ++marks_)
        mark(random_() % 40'000, random_() % 40'000);
      node_.state_checkpoint();
      if (journal.bytes() < 2 << 20)
        continue;
      ++compactions_;
      for (journal.begin_if_due(false); journal.active();)
        node_.compaction_step();
    }
    return static_cast<double>(node_.drv.store->wal_pages() - before) / marks_;
  }

private:
  void mark(std::uint64_t conversation, std::uint64_t receipt) {
    const auto uid = [](auto n) { return "user" + std::to_string(n); };
    const auto chat
      = [](auto n) { return channel_key{2, "chat" + std::to_string(n)}; };
    auto& rows = node_.replica().rows();
    const auto reader = uid(conversation / 40);
    const auto read = chat(conversation * 3);
    const auto seq = ++index_ / 100;
    const auto time = 1'700'000'000'000 + index_;
    rows.put(conversation_row{reader, read, 0, seq, 0, time, time});
    rows.put(keyed::conversation_change_row{reader, read, index_});
    rows.put(keyed::receipt_row{chat(receipt / 10), uid(receipt * 31 % 32'000),
                                seq, seq});
    rows.put(keyed::receipt_change_row{chat(receipt / 10), index_});
  }

  test::erasure_world world_;
  test::member_store& node_ = world_.node;
  std::mt19937_64 random_{1};
  std::uint64_t index_ = 100'000;
  int marks_ = 0;
  int compactions_ = 0;
};

} // namespace

TEST(row_journal_test, a_mark_among_many_users_costs_a_quarter_of_the_pages) {
  const auto before = crowded_group{eighth_feature_level}.pages_per_mark(
    [](int marks, int) { return marks > 2'000; });
  const auto after = crowded_group{ninth_feature_level}.pages_per_mark(
    [](int, int compactions) { return compactions == 3; });
  std::printf("pages per mark: %.2f without the journal, %.2f with it\n",
              before, after);
  EXPECT_LE(after, before / 4);
}

TEST(row_journal_test, a_power_failure_at_each_disk_call_loses_nothing) {
  std::uint64_t calls = 1;
  for (auto is_done = false; !is_done; ++calls) {
    SCOPED_TRACE(calls);
    test::snapshot_store node{1, calls};
    journal_crowd(node);
    const auto wanted = crowd_of(node.replica());
    node.disk.cut_after(calls);
    for (node.replica().begin_fold(); !is_done;) {
      const auto step = node.replica().next_fold_step();
      if (!node.drv.store->flush({nullptr, &step, {}, {}}))
        break;
      node.replica().done(step.what);
      is_done = !node.replica().is_folding();
    }
    node.disk.cut_power();
    node.close();
    node.disk.power_on();
    ASSERT_EQ(node.open(), "");
    ASSERT_EQ(crowd_of(node.replica()), wanted);
    node.save_to_tables();
    ASSERT_EQ(crowd_of(node.replica()), wanted);
  }
  EXPECT_GT(calls, 6U);
}

TEST(row_journal_test, a_snapshot_during_a_compaction_has_all_rows) {
  test::snapshot_store source{1};
  test::snapshot_store target{2};
  journal_crowd(source);
  source.replica().begin_fold();
  source.compaction_step();
  source.run(source.make(command::conversations_drop{{2, "g"}, {"1"}}));
  source.state_checkpoint();
  ASSERT_TRUE(source.replica().row_journal().active());
  ASSERT_EQ(target.open(), "");
  ASSERT_TRUE(target.install(source.chunks()));
  EXPECT_EQ(target.number("SELECT count(*) FROM row_journal"), 2);
  EXPECT_EQ(crowd_of(target.replica()), crowd_of(source.replica()));
  target.save_to_tables();
  read_in_crowd(source, 2, &target);
  EXPECT_EQ(target.replica().mark().digest, source.replica().mark().digest);
  EXPECT_EQ(crowd_of(target.replica()), crowd_of(source.replica()));
}

TEST(row_journal_test, a_scan_waits_for_it_and_ends_at_a_snapshot) {
  test::snapshot_store source{1};
  test::snapshot_store node{2};
  journal_crowd(source);
  journal_crowd(node);
  const auto applied = node.replica().mark().applied;
  scanned_store store{node.connect()};
  EXPECT_FALSE(*store.has_compacted(1, applied));
  node.save_to_tables();
  read_in_crowd(node, 3);
  node.state_checkpoint();
  EXPECT_TRUE(*store.has_compacted(1, applied));
  EXPECT_FALSE(*store.has_compacted(1, applied + 1));
  user_scan scan{store, 1, "1", false};
  EXPECT_TRUE(scan.step([] {}));
  ASSERT_TRUE(node.install(source.chunks()));
  EXPECT_FALSE(scan.step([] {}));
}

TEST(row_journal_test, an_offline_reader_sees_its_rows_and_their_corruption) {
  test::erasure_world world;
  world.raise_level();
  read_in_crowd(world.node, 1);
  world.node.state_checkpoint();
  std::string found;
  const auto open = [&] {
    return *offline_store::open(world.node.folder.path(), {},
                                [&](const auto& x) { found += x; });
  };
  EXPECT_EQ(crowd_of(open()->replicas().at(1)).size(), 1'200U);
  EXPECT_EQ(found, "");
  world.node.sql("UPDATE row_journal SET b = substr(b, 2)");
  open();
  EXPECT_EQ(found, "group 1: row journal");
}

TEST(row_journal_test, a_compaction_erases_the_rows_that_named_a_user) {
  test::erasure_world world;
  world.raise_level();
  auto& node = world.node;
  const auto of_user = [](message_seq seq) {
    return conversation_row{"3<erased>", {2, "g"}, 0, seq};
  };
  for (std::uint32_t seq = 1; seq < 6; ++seq) {
    node.replica().rows().put(of_user(seq));
    read_in_crowd(node, seq);
    seq == 2 ? node.save_to_tables() : node.state_checkpoint();
  }
  node.replica().rows().drop<conversation_row>("3<erased>");
  node.state_checkpoint();
  ASSERT_TRUE(*node.drv.store->checkpoint_erased());
  ASSERT_TRUE(world.files_hold("<erased>"));
  node.save_to_tables();
  ASSERT_TRUE(*node.drv.store->checkpoint_erased());
  EXPECT_FALSE(world.files_hold("<erased>"));
}

} // namespace jindou::storage
