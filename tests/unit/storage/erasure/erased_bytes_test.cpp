#include "messages/basics/little_endian.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <algorithm>
#include <array>
#include <random>

// Tests that no copy of a removed payload stays in the files of the store.

namespace jindou::storage {

namespace {

struct erased_bytes_test : testing::Test, test::erasure_world {
  erased_bytes_test() = default;

  explicit erased_bytes_test(std::uint32_t page_bytes)
      : erasure_world(page_bytes) {
    // nop
  }

  void write(const state_change& x) {
    EXPECT_TRUE(node.drv.store->flush({nullptr, &x, {}, {}}));
  }

  void quarantine(const std::string& text) {
    auto body = std::string(20'000, '.') + text + std::string(20'000, '.');
    const std::array all{
      event_to_keep{7, "user ann", 1, "why", as_bytes(body)}};
    EXPECT_TRUE(node.drv.store->flush({nullptr, nullptr, {}, all}));
  }

  /// Purges a channel that holds no text of the test.
  void erase_another_channel() {
    send("other", 1);
    hide("other");
    erase();
  }
};

struct erased_pages_test : erased_bytes_test,
                           testing::WithParamInterface<std::uint32_t> {
  erased_pages_test() : erased_bytes_test(GetParam()) {
    // nop
  }
};

} // namespace

INSTANTIATE_TEST_SUITE_P(sizes, erased_pages_test,
                         testing::Values(small_page_bytes,
                                         test::large_page_bytes));

TEST_P(erased_pages_test, leaves_no_copies_of_rows_that_moved_between_pages) {
  ASSERT_EQ(node.drv.store->page_bytes(), GetParam());
  std::minstd_rand random{1};
  state_change rows;
  state_change gone;
  gone.erases = true;
  for (std::int64_t pos = 1; pos <= 12'000; ++pos) {
    auto kept = random() % 5 == 0;
    auto text = std::string(random() % 200, '.') + (kept ? "kept" : "secret");
    rows.puts.push_back({table::log, {pos, column_value(as_bytes(text))}});
    if (!kept)
      gone.drops.push_back({table::log, {pos}});
  }
  write(rows);
  write(gone);
  EXPECT_TRUE(*node.drv.store->checkpoint_erased());
  EXPECT_FALSE(files_hold("secret"));
  EXPECT_EQ(rows_with("kept"), 12'000 - std::ssize(gone.drops));
  EXPECT_EQ(count("pragma_integrity_check WHERE integrity_check = 'ok'"), 1);
}

TEST_F(erased_bytes_test, clears_no_pointer_map_page) {
  auto db = *connection::open({.path = node.folder / "other", .create = true});
  ASSERT_TRUE(db.run("PRAGMA auto_vacuum=INCREMENTAL; PRAGMA synchronous=OFF;"
                     "CREATE TABLE t AS SELECT zeroblob(4000000); BEGIN"));
  ASSERT_TRUE(db.overwriting([&] { return db.run("DELETE FROM t"); }));
  ASSERT_TRUE(db.run("COMMIT"));
  EXPECT_EQ(*db.number("SELECT integrity_check = 'ok' "
                       "FROM pragma_integrity_check"),
            1);
}

TEST_F(erased_bytes_test, takes_rows_out_of_both_files_when_no_reader_is_left) {
  fill(1, 20);
  hide("a");
  remove();
  auto reader = node.connect();
  ASSERT_TRUE(reader.run("BEGIN; SELECT count(*) FROM log"));
  sweep();
  EXPECT_FALSE(*node.drv.store->checkpoint_erased());
  EXPECT_TRUE(files_hold("<a1>"));
  ASSERT_TRUE(reader.run("COMMIT"));
  EXPECT_TRUE(*node.drv.store->checkpoint_erased());
  EXPECT_FALSE(files_hold("<a1>"));
  EXPECT_TRUE(files_hold("<b1>"));
}

TEST_F(erased_bytes_test, keeps_the_wal_if_nothing_was_erased) {
  fill(1, 2);
  erase();
  EXPECT_NE(file("store.db-wal"), "");
}

TEST_F(erased_bytes_test, empties_a_wal_that_a_reader_kept_during_the_start) {
  fill(1, 2);
  {
    auto reader = node.connect();
    ASSERT_TRUE(reader.run("BEGIN; SELECT count(*) FROM log"));
    ASSERT_EQ(node.open(), "");
  }
  EXPECT_TRUE(*node.drv.store->checkpoint_erased());
  EXPECT_EQ(file("store.db-wal"), "");
}

TEST_F(erased_bytes_test, erases_the_retry_of_a_removed_message) {
  raise_level();
  fill(1, 3);
  hide("a");
  erase();
  EXPECT_TRUE(send("b", 2).duplicate);
  EXPECT_TRUE(retain()) << "the retry of a remaining message needs no trim";
  EXPECT_EQ(send("a", 2).seq, 2U);
  erase();
  EXPECT_FALSE(files_hold("<a2>"));
  EXPECT_EQ(send("a", 2).seq, 2U);
}

TEST_F(erased_bytes_test, applies_a_retry_as_before_at_the_first_level) {
  fill(1, 3);
  hide("a");
  auto before = node.replica().mark().hidden_at;
  EXPECT_EQ(send("a", 2).seq, 2U);
  EXPECT_EQ(node.replica().mark().hidden_at, before);
}

TEST_F(erased_bytes_test, erases_a_retry_from_before_the_expiry) {
  raise_level();
  terms.expire = true;
  fill(1, 1);
  send("a", 2, 60);
  hide("b");
  erase();
  EXPECT_TRUE(send("a", 2, 60).duplicate);
  terms.now += 60'000;
  erase();
  EXPECT_FALSE(files_hold("<a2>"));
}

TEST_F(erased_bytes_test, erases_the_deltas_of_an_expired_message) {
  raise_level();
  terms.expire = true;
  auto delta = [this](std::string_view text) {
    command::event_put x{{2, "a"}, "1", event_effect::append, {}, {}, {},
                         0,        {}};
    x.event.key = main_stream;
    append_text(x.event.text, text);
    x.owner_seq = 1;
    return run(x).error;
  };
  send("a", 1, 60);
  fill(2, 2);
  hide("b");
  erase();
  EXPECT_EQ(delta("<early>"), errc::none);
  terms.now += 60'000;
  erase();
  EXPECT_FALSE(files_hold("<early>"));
  EXPECT_EQ(delta("<late>"), errc::not_found);
  EXPECT_TRUE(files_hold("<late>"));
  erase();
  EXPECT_FALSE(files_hold("<late>"));
}

TEST_F(erased_bytes_test, erases_a_proposal_that_is_repeated_after_a_purge) {
  raise_level();
  auto propose = [this] {
    node.make.head().proposal = proposal_number{1, 1, 1}.packed();
    auto res = send("a", 1);
    node.make.head().proposal = 0;
    return res.error;
  };
  EXPECT_EQ(propose(), errc::none);
  hide("a");
  erase();
  EXPECT_EQ(propose(), errc::unknown);
  erase();
  EXPECT_FALSE(files_hold("<a1>"));
}

TEST_F(erased_bytes_test, overwrites_entries_that_a_new_leader_replaces) {
  auto& drv = node.drv;
  auto text = std::string(20'000, '.') + "secret" + std::string(20'000, '.');
  ASSERT_TRUE(drv.flush({drv.append(0, {text})}));
  ASSERT_TRUE(drv.flush({drv.replace(0, 2, {"short"})}));
  erase_another_channel();
  EXPECT_FALSE(files_hold("secret"));
}

TEST_F(erased_bytes_test, overwrites_earlier_versions_of_a_stream) {
  for (const auto& text :
       {std::string(20'000, '.') + "secret" + std::string(20'000, '.'),
        std::string{"short"}}) {
    stream_row row;
    row.text.assign(as_bytes(text).begin(), as_bytes(text).end());
    state_change change;
    row.chan_no = 9;
    change.puts.push_back(
      {table::msg_event, stored_columns(keyed::description_of<stream_row>, 2,
                                        keyed::values_of(row))});
    write(change);
  }
  erase_another_channel();
  EXPECT_FALSE(files_hold("secret"));
}

TEST_F(erased_bytes_test, erases_the_bytes_of_quarantined_events) {
  quarantine("listed");
  quarantine("dropped");
  ASSERT_TRUE(node.drv.store->quarantine().drop(2));
  erase();
  EXPECT_TRUE(files_hold("listed")) << "nothing is removed yet";
  erase_another_channel();
  EXPECT_FALSE(files_hold("listed"));
  EXPECT_FALSE(files_hold("dropped"));
  EXPECT_EQ(count("quarantine WHERE no = 1 AND at = 7 AND actor = 'user ann' "
                  "AND event = 1 AND reason = 'why'"),
            1);
}

} // namespace jindou::storage
