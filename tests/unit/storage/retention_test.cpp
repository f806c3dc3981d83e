#include "messages/raft/feature_level.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "tests/unit/storage/retention_world.hpp"

#include <gtest/gtest.h>

#include <array>

namespace jindou::storage {

namespace {

struct retention_test : testing::Test, retention_world {};

} // namespace

TEST_F(retention_test, does_nothing_unless_it_is_asked_to) {
  send("a", 1, 1);
  terms.now += 1'000'000'000;
  EXPECT_EQ(round() + round(), 0);
  EXPECT_EQ(node.replica().mark().apply_schema, state_by_log);
}

TEST_F(retention_test, removes_only_by_count_while_the_time_is_unknown) {
  for (int i = 1; i <= 5; ++i)
    send("a", i, 1);
  const auto later = terms.now + 2'000;
  terms = {0, index_max, {.age_s_max = 1, .count_max = 4}, true};
  settle();
  EXPECT_EQ(on_disk("a"), 4);
  EXPECT_TRUE(work.needs_time());
  terms.now = later;
  settle();
  EXPECT_EQ(on_disk("a"), 0);
  EXPECT_FALSE(work.needs_time());
}

TEST_F(retention_test, goes_by_the_channel_then_its_type_then_the_options) {
  fill(1, 300);
  terms.by_default = {0, 290};
  settle();
  EXPECT_EQ(on_disk("a") + on_disk("b"), 580);
  policy("", {11, 20});
  policy("b", {});
  terms.by_default = {1, 1};
  settle();
  EXPECT_EQ(shown("a"), 10U);
  EXPECT_EQ(on_disk("a"), 10);
  EXPECT_EQ(on_disk("b"), 290);
  EXPECT_EQ(count("ix WHERE k >> 26 = " + std::to_string(chan_key(2, 1))), 0);
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(shown("a"), 10U);
  EXPECT_TRUE(node.drv.report.damaged.empty());
}

TEST_F(retention_test, trims_more_in_one_step_than_one_command_can) {
  for (std::uint64_t i = 0; i < trimmed_entries_max + 10; ++i)
    send("a", static_cast<int>(i));
  purge("a");
  node.compact();
  stored_history store{node.connect()};
  ASSERT_TRUE(work.look(store, terms, false));
  const auto step = *work.step(store, terms);
  EXPECT_EQ(step.commands.size(), 2U);
  for (const auto& x : step.commands)
    EXPECT_EQ(run(x).error, errc::none);
  EXPECT_EQ(node.replica().mark().keep_from, store.checkpoint().applied - 1);
}

TEST_F(retention_test, refuses_what_a_policy_said_that_has_changed_since) {
  fill(1, 3);
  policy("a", {});
  EXPECT_EQ(run(command::messages_hide{{2, "a"}, 2, {}}).error,
            errc::not_allowed);
  EXPECT_EQ(shown("a"), 3U);
}

TEST_F(retention_test, refuses_to_remove_what_is_not_hidden_or_trimmed) {
  fill(1, 3);
  for (const auto& x : command::sequence{
         command::messages_remove{1, 1, {}},
         command::message_expire{1, 1, 2, 0, {}},
         command::message_expire{1, 4, 0, 0, {}}, command::log_trim{99}})
    EXPECT_EQ(run(x).error, errc::invalid_argument);
}

TEST_F(retention_test, is_not_misled_by_a_wrong_time_or_a_damaged_row) {
  auto now = terms.now;
  auto number = 0;
  for (auto time : {2 * now, now / 2, now / 2, now, now / 2}) {
    node.make.head().time = time;
    send("a", ++number);
  }
  node.damage(2);
  node.tables.damage->add({table::log, 2, "x"});
  policy("a", {60, 0});
  settle();
  EXPECT_EQ(shown("a"), 2U);
  EXPECT_EQ(node.tables.damage->size(), 0U);
}

TEST_F(retention_test, purges_repeats_and_streams_too_and_counts_on) {
  fill(1, 70);
  send("a", 1);
  for (const auto* number : {"1", "70"})
    for (const auto* id : {"a", "b"})
      stream(id, number);
  node.state_checkpoint();
  stream("a", "2");
  purge("a");
  EXPECT_EQ(shown("a"), 0U);
  EXPECT_TRUE(streams_of(node.replica().rows(), 1, "1")->empty());
  policy("b", {0, 69});
  settle();
  EXPECT_EQ(on_disk("a"), 0);
  EXPECT_EQ(count("msg_event"), 1);
  EXPECT_EQ(send("a", 5).seq, 5U) << "a late retry does not bring it back";
  EXPECT_EQ(send("a", 71).seq, 71U);
  EXPECT_EQ(shown("a"), 1U);
  EXPECT_EQ(node.tables.damage->size(), 0U);
}

TEST_F(retention_test, drops_a_stream_with_the_last_message_of_its_number) {
  terms.expire = true;
  send_streamed("bot");
  fill(1, 70);
  send_streamed("ann", 1);
  terms.now += 1'000;
  settle();
  EXPECT_EQ(count("msg_event"), 1);
  send_streamed("ben", 1);
  send_streamed("cem", 1);
  policy("a", {0, 10});
  settle();
  EXPECT_EQ(count("msg_event"), 1);
  terms.now += 1'000;
  settle();
  EXPECT_EQ(count("msg_event"), 0);
}

TEST_F(retention_test, keeps_the_stream_of_a_number_used_again_after_a_purge) {
  send_streamed("ann");
  send("a", 1);
  purge("a");
  round();
  send_streamed("ben");
  node.state_checkpoint();
  round_without_compaction();
  node.state_checkpoint();
  erase();
  EXPECT_EQ(on_disk("a"), 0);
  EXPECT_EQ(count("msg_event"), 1);
}

TEST_F(retention_test, leaves_no_origin_of_a_removed_streamed_message) {
  raise_level();
  terms.expire = true;
  command::append_message x;
  x.channel_type = 2;
  x.flags = command::append_flags::no_duplicate_check;
  x.setting = wire::setting::stream;
  for (const std::string_view id : {"kept", "purged", "expired"}) {
    x.channel_id = x.client_msg_no = id;
    x.expire = id == "expired" ? 1 : 0;
    run(x);
  }
  settle();
  // Each message has an origin, a holder row and a count of holders.
  EXPECT_EQ(count("control"), 9);
  purge("purged");
  terms.now += 1'000;
  settle();
  EXPECT_EQ(count("control"), 3);
  EXPECT_EQ(count("control WHERE name = 'origin/kept'"), 1);
}

TEST_F(retention_test, keeps_what_a_member_may_still_fetch) {
  fill(1, 10);
  purge("a");
  terms.held_by_all = 0;
  settle();
  EXPECT_TRUE(work.held());
  EXPECT_EQ(on_disk("a"), 10);
  terms.held_by_all = 10;
  for (int i = 0; i < 3; ++i)
    round();
  EXPECT_EQ(on_disk("a"), 6) << "entries 10, 12, ... 20";
  EXPECT_TRUE(locate_entries(node.replica(), 11, 99));
  EXPECT_EQ(locate_entries(node.replica(), 9, 99).error().what,
            fault::not_found);
  EXPECT_EQ(node.replica().mark().apply_schema, state_by_copy);
}

TEST_F(retention_test, waits_for_a_member_behind_the_trimmed_log) {
  fill(1, 10);
  purge("a");
  settle();
  purge("b");
  terms.held_by_all = node.replica().mark().keep_from - 1;
  EXPECT_EQ(round(), 0);
  EXPECT_TRUE(work.held());
}

TEST_F(retention_test, keeps_messages_that_a_webhook_has_not_sent) {
  fill(1, 10);
  run(command::control_put{"webhook x", "6 40 1:6"});
  run(command::control_put{"webhook y", "21"});
  purge("a");
  settle();
  EXPECT_TRUE(work.held());
  EXPECT_EQ(on_disk("a"), 7);
  run(command::control_put{"webhook x", ""});
  settle();
  EXPECT_FALSE(work.held());
  EXPECT_EQ(on_disk("a"), 0);
}

TEST_F(retention_test, waits_for_a_webhook_only_in_the_channel_that_it_holds) {
  fill(1, 10);
  run(command::control_put{"webhook x", "6 21 1:6@1700000000000"});
  purge("b");
  settle();
  EXPECT_FALSE(work.held());
  EXPECT_EQ(on_disk("b"), 0);
  purge("a");
  settle();
  EXPECT_TRUE(work.held());
  EXPECT_EQ(on_disk("a"), 7);
}

TEST_F(retention_test, expires_messages_beside_a_channel_that_a_webhook_holds) {
  terms.expire = true;
  send("a", 1);
  send("a", 2, 120);
  send("b", 1, 60);
  run(command::control_put{"webhook x", "2 4 1:2"});
  terms.now += 60'000;
  settle();
  EXPECT_FALSE(work.held());
  EXPECT_EQ(on_disk("b"), 0);
  terms.now += 60'000;
  settle();
  EXPECT_TRUE(work.held());
  EXPECT_EQ(on_disk("a"), 2);
  run(command::control_put{"webhook x", "4"});
  settle();
  EXPECT_FALSE(work.held());
  EXPECT_EQ(on_disk("a"), 1);
}

TEST_F(retention_test, keeps_an_import_that_a_webhook_has_not_passed) {
  run(command::control_put{"webhook x", "2"});
  command::append_message x;
  x.flags = command::append_flags::imported;
  x.channel_type = 2;
  x.channel_id = "a";
  x.message_id = x.imported_seq = 1;
  x.payload = "text of a";
  run(x);
  purge("a");
  settle();
  EXPECT_EQ(on_disk("a"), 1);
  run(command::control_put{"webhook x", "3"});
  settle();
  EXPECT_EQ(on_disk("a"), 0);
}

TEST_F(retention_test, removes_a_message_between_others_when_it_expires) {
  terms.expire = true;
  send("a", 1, 60);
  send("a", 2);
  settle();
  stream("a", "3");
  send("a", 3, 10);
  terms.now += 9'999;
  settle();
  EXPECT_EQ(on_disk("a"), 3);
  ++terms.now;
  settle();
  EXPECT_EQ(on_disk("a"), 2);
  EXPECT_EQ(count("msg_event"), 0);
  EXPECT_TRUE(send("a", 3, 10).duplicate);
  terms.now += 50'000;
  settle();
  EXPECT_EQ(on_disk("a"), 1);
  EXPECT_EQ(shown("a"), 1U);
  EXPECT_EQ(count("channel WHERE removed_to = 1"), 1)
    << "an expired one in front goes for good";
  node.sql("UPDATE store_meta SET value = 0 WHERE name = 'clean_pos'");
  ASSERT_EQ(node.open(), "");
  EXPECT_TRUE(node.drv.report.damaged.empty());
}

TEST_F(retention_test, removes_only_marked_messages_without_the_option) {
  raise_level();
  for (int i = 1; i <= 200; ++i)
    send("a", i, 1);
  terms.now += 1'000;
  settle();
  stored_history store{node.connect()};
  EXPECT_TRUE(work.look(store, {}, true));
  EXPECT_FALSE(work.needs_time()) << "nothing can expire yet";
  details = command::detail_flags::expires;
  send("b", 1, 10);
  send("a", 201, 10);
  send("a", 202, 60);
  details = 0;
  send("b", 2, 1);
  terms.now += 10'000;
  settle();
  EXPECT_EQ(on_disk("a"), 201);
  EXPECT_EQ(on_disk("b"), 1);
  EXPECT_EQ(count("channel WHERE removed_to = 1"), 1);
}

TEST_F(retention_test, fills_pages_with_what_lies_behind_expired_messages) {
  using page = std::vector<message_seq>;
  leave_three();
  history_range range{{2, "a"}, 1, 0, 2};
  EXPECT_EQ(rows_of(range)->seqs, (page{101, 201}));
  range.first = 149;
  range.last = 150;
  EXPECT_EQ(rows_of(range)->seqs, page{});
  range.spare_from = 1;
  EXPECT_EQ(rows_of(range)->seqs, (page{1, 101}));
  range = {{2, "a"}, 2, 0, 2, history_range::order::oldest};
  EXPECT_EQ(rows_of(range)->seqs, (page{101, 201}));
  fetch_candidates wanted{{2, "a"}, {"101", "102"}, 300, {}};
  EXPECT_EQ(view_of(wanted, node.replica())->seqs, page{101});
}

TEST_F(retention_test, takes_no_expired_message_for_the_newest_or_unread) {
  leave_three();
  auto end = *end_of({2, "a"}, node.replica());
  EXPECT_EQ(end.last_seq, 300U);
  EXPECT_EQ(end.newest(), 201U);
  EXPECT_EQ(end.last_id, 201U);
  auto rows = rows_of(
    {.channel = {2, "a"}, .limit = 1, .own_of = "ben", .own_above = 50});
  EXPECT_EQ(rows->request->so_far.expired_unread, 149U);
  EXPECT_EQ(*view_of(fetch_read_to{{2, "a"}, 300, 1, {}}, node.replica()),
            101U);
  purge("a");
  settle();
  EXPECT_EQ(count("expired"), 0);
}

TEST_F(retention_test, counts_tombstones_of_format_5_compacted_or_not) {
  erases = false;
  leave_three();
  send("a", 301, 1);
  auto index = node.make.head().index;
  send("a", 302);
  run(command::log_trim{index});
  run(command::message_expire{1, 301, index, 0, {}});
  node.state_checkpoint();
  node.close();
  auto db = node.connect();
  for (position pos = 1; pos <= node.last_at; ++pos) {
    auto rec = *follower->record_at(pos);
    auto x = command::decode_append(rec);
    if (!x || x->expire == 0)
      continue;
    x->chan_no = 1;
    x->flags = command::append_flags::expired;
    auto tombstone = node.make(*x);
    record::stamp(tombstone, record::peek(rec));
    record::stamp_rep(tombstone, 2);
    statement put{db, "REPLACE INTO log VALUES(?, ?)"};
    ASSERT_TRUE(put.bind(pos, byte_span{tombstone}).run());
  }
  node.sql("ALTER TABLE expired RENAME TO applied; ALTER TABLE channel DROP "
           "expired; DROP TABLE erasure; DROP TABLE revision; "
           "DROP TABLE edit_request; PRAGMA user_version = 5");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(shown("a"), 4U);
  EXPECT_EQ(count("expired NATURAL JOIN applied"), count("applied"));
}

TEST_F(retention_test, forgets_a_damaged_block_that_it_has_dropped) {
  fill(1, 70);
  node.compact();
  for (chan_t chan_no : {1U, 2U}) {
    damaged_row x{table::ix, ix_key(2, chan_no, 0), "x"};
    node.sql("UPDATE ix SET b = x'00' WHERE k = " + std::to_string(x.key)
             + "; INSERT INTO store_meta VALUES('" + name_of(x) + "', 'x')");
    node.tables.damage->add(x);
  }
  purge("a");
  settle();
  EXPECT_EQ(node.tables.damage->size(), 1U);
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.damaged.size(), 1U);
}

TEST_F(retention_test, drops_the_id_of_an_imported_message_with_it) {
  command::append_message x;
  x.flags = command::append_flags::imported;
  x.channel_type = 2;
  x.channel_id = "a";
  for (message_id id : {7U, 8U, 7U}) {
    x.message_id = id;
    ++x.imported_seq;
    run(x);
  }
  policy("a", {0, 1});
  settle();
  EXPECT_EQ(count("moved"), 1);
  x.imported_seq = 1;
  EXPECT_TRUE(run(x).duplicate);
}

TEST_F(retention_test, knows_an_expired_import_again_without_its_id) {
  command::append_message x;
  x.flags = command::append_flags::imported;
  x.channel_type = 2;
  x.channel_id = "a";
  for (auto expire : {0U, 1U}) {
    x.message_id = ++x.imported_seq;
    x.expire = expire;
    run(x);
  }
  terms.expire = true;
  terms.now += 1'000;
  settle();
  EXPECT_EQ(count("moved"), 1);
  EXPECT_TRUE(run(x).duplicate);
}

TEST_F(retention_test, goes_by_its_state_while_expired_rows_are_still_there) {
  erases = false;
  leave_three();
  EXPECT_EQ(on_disk("a"), 300);
  EXPECT_EQ(shown("a"), 3U);
  EXPECT_EQ(send("a", 2, 1).seq, 2U);
  erase();
  EXPECT_EQ(on_disk("a"), 4) << "with the entry of the repeat";
  EXPECT_EQ(send("a", 2, 1).seq, 2U);
  EXPECT_EQ(node.tables.damage->size(), 0U);
}

TEST_F(retention_test, uses_freed_pages_again) {
  policy("", {0, 20});
  std::array<std::int64_t, 5> pages{};
  auto sent = 0;
  for (auto& x : pages) {
    fill(sent + 1, sent + 150);
    sent += 150;
    settle();
    x = *node.connect().number("PRAGMA page_count");
  }
  EXPECT_LT(pages[4], pages[1] + 10) << "each round writes 22";
}

TEST(retention_power_test, survives_power_loss_at_any_point) {
  std::uint64_t calls = 1;
  for (auto cut_off = true; cut_off; ++calls) {
    SCOPED_TRACE(calls);
    retention_world x{calls};
    x.fill(1, 20);
    x.policy("a", {0, 3});
    // Retention needs three rounds: it hides the messages from reads, trims the
    // Raft log, and then removes the messages.
    for (int i = 0; i < 3; ++i)
      x.round();
    ASSERT_EQ(x.on_disk("a"), 20);
    x.disk.cut_after(calls);
    if (x.node.drv.flush_cut(x.node.replica().seal()) && x.erase())
      static_cast<void>(x.node.drv.store->checkpoint());
    cut_off = x.disk.off();
    x.disk.cut_power();
    x.node.close();
    x.disk.power_on();
    ASSERT_EQ(x.node.open(), "");
    auto& state = x.node.replica();
    EXPECT_TRUE(x.erase());
    EXPECT_EQ(x.on_disk("a"), 20 - (*state.channels().find(1))->row.removed_to);
    std::vector<slot_id> changed;
    for (const auto& t : x.node.start().tail)
      ASSERT_TRUE(apply(state, t.entry.bytes.span(), t.pos, changed));
    x.node.state_checkpoint();
    EXPECT_TRUE(x.erase());
    EXPECT_EQ(state.mark().digest, x.follower->mark().digest);
    EXPECT_EQ(x.on_disk("a"), 3);
    EXPECT_EQ(x.on_disk("b"), 20);
  }
  EXPECT_GT(calls, 10U);
}

} // namespace jindou::storage
