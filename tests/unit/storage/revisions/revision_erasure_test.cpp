#include "storage/chat/history/retention/erasure_horizon.hpp"
#include "storage/offline/store_check.hpp"
#include "storage/offline/store_export.hpp"
#include "storage/snapshots/snapshot_sender.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

// Tests that old payloads leave the files, and that all readers of log rows
// work without the erased rows.

namespace jindou::storage {

namespace {

struct revision_erasure_test : testing::Test, test::revision_world {
  revision_erasure_test() {
    raise_level();
  }

  /// Runs `--check` and `--export`. Returns the findings and the messages.
  std::string offline() {
    std::string res;
    auto store = *offline_store::open(node.folder.path(), {},
                                      [&](const auto& x) { res += x + "! "; });
    auto census = *check_store(*store);
    res += std::to_string(census.messages) + ": ";
    EXPECT_TRUE(export_all(*store, [&](const exported_row& x) {
      res += command::decode_append(x.record)->payload.substr(0, 4);
      res += x.version != 0 ? "v" + std::to_string(x.version) : "";
      return result<void>{};
    }));
    return res;
  }

  /// Replaces the store of `to` with a snapshot of this node.
  void copy_to(test::erasure_world& to) {
    node.state_checkpoint();
    auto from = *snapshot_sender::open({node.tables.path, {}});
    auto chunk = *from->read({1, 1, 0, 8 << 20});
    ASSERT_TRUE(to.node.drv.store->write_snapshot({1, true, chunk.bytes}));
    auto done = to.node.drv.store->install_snapshot({1, 7, {5, 8}});
    ASSERT_TRUE(done) << done.error().context;
    ASSERT_EQ(to.node.open(), "");
    to.node.make = node.make;
  }
};

} // namespace

TEST_F(revision_erasure_test,
       erases_old_payloads_without_waiting_for_webhooks) {
  run(command::control_put{"webhook msg.notify", "2"});
  fill(1, 40);
  const std::string filler(20'000, '.');
  run(edit(2, filler + "<one>" + filler));
  run(edit(3, "<gone>"));
  node.state_checkpoint();
  run(edit(2, "<two>"));
  run(deletion({3, 4}));
  erase();
  for (const auto* text : {"<a2>", "<a3>", "<a4>", "<one>", "<gone>"})
    EXPECT_FALSE(files_hold(text)) << text;
  EXPECT_EQ(rows_with("<a") + rows_with("<b"), 77);
  run(edit(5, "<new>"));
  erase();
  EXPECT_FALSE(files_hold("<a5>")) << "the log was already trimmed past it";
}

TEST_F(revision_erasure_test, removal_sees_a_purge_right_after_a_trim_request) {
  fill(1, 2);
  run(deletion({1}));
  command::append_message rejected;
  rejected.chan_no = 99;
  run(rejected);
  node.compact();
  stored_history store{node.connect()};
  removal_walk walk;
  retention_step step;
  ASSERT_TRUE(store.open(1));
  walk.begin(store, 0);
  walk.go_on(store, step);
  ASSERT_FALSE(walk.busy());
  hide("b");
  node.compact();
  ASSERT_TRUE(store.open(1));
  walk.begin(store, 1);
  EXPECT_TRUE(walk.busy());
}

TEST_F(revision_erasure_test, erases_retries_that_come_after_the_erasure) {
  command::append_message imported;
  imported.channel_type = 2;
  imported.channel_id = "a";
  imported.flags = command::append_flags::imported;
  imported.message_id = imported.imported_seq = 1;
  imported.payload = "<old>";
  run(imported);
  send("a", 2);
  auto first = edit(1, "<one>");
  run(first);
  run(edit(1, "<two>"));
  run(deletion({2}));
  auto retry = message("a", 2);
  node.run(retry);
  for (const auto& x :
       command::sequence{imported, first, *command::decode(retry)}) {
    erase();
    EXPECT_TRUE(run(x).duplicate);
    erase();
    for (const auto* text : {"<old>", "<one>", "<a2>"})
      EXPECT_FALSE(files_hold(text)) << text;
  }
  EXPECT_EQ(page(), "1v2 ");
}

TEST_F(revision_erasure_test, waits_only_briefly_for_an_absent_member) {
  fill(1, 3);
  terms.held_by_all = 0;
  terms.held_by_present = index_max;
  hide("b");
  erase();
  EXPECT_TRUE(files_hold("<b1>")) << "retention keeps its long wait";
  run(deletion({2}));
  terms.held_by_present = 0;
  erase();
  EXPECT_TRUE(files_hold("<a2>"));
  terms.held_by_present = index_max;
  erase();
  EXPECT_FALSE(files_hold("<a2>"));
}

TEST_F(revision_erasure_test, keeps_the_horizon_before_an_untrimmed_drop) {
  fill(1, 3);
  run(command::control_drop{"<name>"});
  node.state_checkpoint();
  erasure_horizon horizon;
  auto db = node.connect();
  const auto health = std::make_unique<store_health>();
  horizon.observe(100, *read_progress(db, *health));
  EXPECT_EQ(horizon.listed_to_ms(), 0);
  EXPECT_TRUE(horizon.is_urgent());
  erase();
  horizon.observe(100, *read_progress(db, *health));
  EXPECT_EQ(horizon.listed_to_ms(), 100);
  EXPECT_FALSE(files_hold("<name>"));
}

TEST_F(revision_erasure_test, trims_toward_a_deletion_in_large_steps) {
  fill(1, 1);
  for (int i = 0; i < 200; ++i)
    run(command::user_put{"u", ""});
  run(deletion({1}));
  auto before = node.make.head().index;
  retain();
  EXPECT_EQ(node.make.head().index, before + 1);
  EXPECT_EQ(node.replica().mark().keep_from, before - 1);
}

TEST_F(revision_erasure_test, removes_edited_messages_and_tombstones_by_age) {
  fill(1, 3);
  run(deletion({1}));
  run(edit(3, "<new>"));
  run(edit(2, "<new>"));
  terms.expire = true;
  terms.by_default.age_s_max = 60;
  erase();
  erase();
  EXPECT_EQ(page({.channel = a, .limit = 9, .with_deleted = true}),
            "1v1x 2v1 3v1 ");
  terms.now += 60'000;
  erase();
  EXPECT_EQ(count("revision") + count("edit_request"), 0);
  EXPECT_FALSE(files_hold("<new>"));
}

TEST_F(revision_erasure_test, expires_edited_messages) {
  for (int i = 1; i <= 140; ++i)
    send("a", i, i == 30 || i == 100 ? 60 : 0);
  run(edit(30, "<new>"));
  run(edit(100, "<new>"));
  erase();
  node.sql("UPDATE ix SET b = x'00' WHERE k = "
           + std::to_string(log_ix_key(2, 1)));
  terms.expire = true;
  erase();
  EXPECT_EQ(count("revision"), 2);
  terms.now += 60'000;
  erase();
  EXPECT_FALSE(files_hold("<new>"));
  EXPECT_EQ(read({.channel = a, .limit = 999}).messages.size(), 138U);
}

TEST_F(revision_erasure_test, erases_a_row_whose_position_is_lost) {
  fill(1, 70);
  auto x = edit(2, "<new>");
  node.compact();
  node.sql("UPDATE ix SET b = x'00' WHERE k = "
           + std::to_string(ix_key(2, 1, 0)));
  ASSERT_EQ(node.open(), "");
  run(x);
  erase();
  EXPECT_EQ(rows_with("<a2>"), 0);
  EXPECT_EQ(rows_with("<a"), 69);
  EXPECT_EQ(at(2).body.payload, "<new>");
}

TEST_F(revision_erasure_test, checks_and_exports_the_latest_state) {
  for (int i = 1; i <= 6; ++i)
    send("a", i);
  run(edit(2, "<e2>"));
  EXPECT_EQ(offline(), "6: <a1><e2>v1<a3><a4><a5><a6>");
  run(edit(6, "<e6>"));
  run(deletion({4}));
  for (auto erased = 0; erased < 2; ++erased, erase())
    EXPECT_EQ(offline(), "5: <a1><e2>v1<a3><a5><e6>v1");
}

TEST_F(revision_erasure_test, loses_only_the_message_of_a_corrupt_revision) {
  for (int i = 1; i <= 3; ++i)
    send("a", i);
  run(edit(2, "<e2>"));
  run(edit(3, "<e3>"));
  node.compact();
  node.sql("UPDATE revision SET rec = x'00' WHERE seq = 2");
  ASSERT_EQ(node.open(), ""); // The cache still has the intact row.
  EXPECT_EQ(page(), "1 3v1 ");
  EXPECT_EQ(read({.channel = a, .limit = 9}).missing,
            std::vector<message_seq>{2});
  EXPECT_EQ(changes(0, 9).changes.size(), 1U);
  EXPECT_EQ(send("a", 2).seq, 2U);
  EXPECT_EQ(offline(), "message 2 of channel 2/a! 3: <a1>"
                       "message 2 of channel 2/a! <e3>v1");
}

TEST_F(revision_erasure_test, sends_no_released_row_and_releases_the_others) {
  node.run(node.make.other(record::kind::membership,
                           encode(raft::membership{3, {{7, 1}}})));
  fill(1, 3);
  run(edit(1, "<one>"));
  remove();
  fill(4, 4);
  run(deletion({4}));
  test::erasure_world other;
  copy_to(other);
  EXPECT_TRUE(files_hold("<a1>"));
  EXPECT_FALSE(other.files_hold("<a1>"));
  EXPECT_TRUE(other.files_hold("<a4>"));
  other.erase();
  EXPECT_FALSE(other.files_hold("<a4>"));
  EXPECT_EQ(
    read({.channel = a, .limit = 9}, other.node).messages.at(0).body.payload,
    "<one>");
}

TEST_F(revision_erasure_test, writes_no_repair_of_a_released_row) {
  std::vector<state_change> repairs;
  for (int i = 1; i <= 3; ++i) {
    send("a", i);
    auto& x = repairs.emplace_back();
    x.what = state_change::kind::note;
    x.puts.push_back({table::log,
                      {number(node.last_at),
                       *node.replica().channels().record_at(node.last_at)}});
  }
  run(edit(1, "<new>"));
  run(deletion({2}));
  erase();
  node.sql("DELETE FROM log WHERE instr(rec, CAST('<a3>' AS BLOB))");
  for (const auto& x : repairs)
    EXPECT_TRUE(node.drv.store->flush({nullptr, &x, {}, {}}));
  EXPECT_EQ(rows_with("<a"), 1);
  EXPECT_EQ(page(), "1v1 3 ");
}

} // namespace jindou::storage
