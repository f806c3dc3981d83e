#include "storage/chat/history/message_lookup.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

// Tests how edits and deletions are applied, and what reads then return.

namespace jindou::storage {

namespace {

struct revision_rules_test : testing::Test, test::revision_world {
  revision_rules_test() {
    raise_level();
    fill(1, 6);
  }

  static std::string listed(const revision_page& all) {
    std::string res;
    for (const auto& x : all.changes)
      res += x.channel.id + text_of(x.message);
    return res;
  }
};

} // namespace

TEST(revision_level_test, rejects_the_commands_as_release_0_2_0_does) {
  test::revision_world x;
  x.fill(1, 1);
  for (const auto& one : command::sequence{
         x.edit(1, "new"), x.deletion({1}), command::user_drop{"u"},
         command::sender_drop{x.a, "u"}, command::control_drop{"n"}})
    EXPECT_EQ(x.run(one).error, errc::corrupt);
  EXPECT_EQ(x.page(), "1 ");
  EXPECT_TRUE(x.retain());
}

TEST_F(revision_rules_test, replaces_only_the_payload) {
  auto before = at(2);
  node.make.head().log_time += 5;
  auto res = run(edit(2, "new"));
  EXPECT_EQ(res.changed, 1U);
  EXPECT_EQ(res.message_id, before.body.message_id);
  before.body.payload = "new";
  for (auto restarts = 0; restarts < 2; ++restarts) {
    EXPECT_EQ(at(2).body, before.body);
    EXPECT_EQ(at(2).time, before.time);
    EXPECT_EQ(at(2).updated, before.time + 5);
    EXPECT_EQ(page(), "1 2v1 3 4 5 6 ");
    node.compact();
    ASSERT_EQ(node.open(), "");
  }
}

TEST_F(revision_rules_test, gives_a_retry_its_first_result_after_later_edits) {
  auto first = edit(2, "one");
  auto wanted = run(first);
  node.make.head().log_time += 5;
  EXPECT_EQ(run(edit(2, "two")).changed, 2U);
  erase();
  wanted.duplicate = true;
  EXPECT_EQ(run(first), wanted);
  EXPECT_EQ(at(2).body.payload, "two");
}

TEST_F(revision_rules_test, rejects_conflicting_edits) {
  auto first = edit(2, "one");
  auto second = edit(2, "two");
  run(first);
  EXPECT_EQ(run(second).error, errc::version_conflict);
  second.request_id = first.request_id;
  EXPECT_EQ(run(second).error, errc::request_reused);
  first.expected_version = 1;
  EXPECT_EQ(run(first).error, errc::request_reused);
  EXPECT_EQ(at(2).body.payload, "one");
}

TEST_F(revision_rules_test, rejects_an_edit_of_a_message_that_is_not_there) {
  auto x = edit(3, "new");
  run(deletion({3}));
  hide("a", 1);
  for (const message_seq seq : {0U, 1U, 3U, 7U}) {
    x.seq = seq;
    EXPECT_EQ(run(x).error, errc::not_found) << seq;
  }
  x.seq = 2;
  x.channel.id = "none";
  EXPECT_EQ(run(x).error, errc::not_found);
}

TEST_F(revision_rules_test, rejects_an_invalid_edit) {
  auto x = edit(2, "new");
  x.message.pop_back();
  EXPECT_EQ(run(x).error, errc::invalid_argument);
  auto command_message = at(2);
  command_message.body.flags = command::append_flags::sync_once;
  EXPECT_EQ(run(*edit_of(a, command_message, {})).error,
            errc::invalid_argument);
}

TEST_F(revision_rules_test, reports_which_messages_a_deletion_has_deleted) {
  run(edit(4, "new"));
  EXPECT_EQ(run(deletion({2})).changed, 1U);
  auto x = deletion({2, 4, 4, 5, 6});
  x.messages[3].seq = 7;
  EXPECT_EQ(run(x).changed, 0b10010U);
  EXPECT_EQ(page({.channel = a, .limit = 9, .with_deleted = true}),
            "1 2v1x 3 4v2x 5 6v1x ");
  EXPECT_EQ(at(4).body.payload, "");
  EXPECT_EQ(at(4).body.message_id, x.messages[1].message_id);
  node.compact();
  EXPECT_EQ(count("edit_request"), 0);
}

TEST_F(revision_rules_test, shows_no_tombstone_of_an_expired_message) {
  run(edit(2, "<new>"));
  auto x = deletion({2, 4});
  x.by = command::change_author{command::changer::expiry};
  EXPECT_EQ(run(x).changed, 0b11U);
  run(deletion({5}));
  for (auto erased = 0; erased < 2; ++erased, erase()) {
    const history_range all{.channel = a, .limit = 9, .with_deleted = true};
    EXPECT_EQ(page(all), "1 3 5v1x 6 ");
    EXPECT_TRUE(read(all).missing.empty());
    EXPECT_EQ(listed(changes(0, 9)), "a5v1x ");
  }
  EXPECT_FALSE(files_hold("<new>"));
  EXPECT_FALSE(files_hold("<a4>"));
  EXPECT_TRUE(files_hold("<a3>"));
}

TEST_F(revision_rules_test, an_expired_message_displaces_no_tombstone) {
  auto x = deletion({2, 5});
  x.by = command::change_author{command::changer::expiry};
  run(x);
  run(deletion({3, 4}));
  history_range one{a, 2, 5, 1, history_range::order::oldest};
  one.with_deleted = true;
  EXPECT_EQ(page(one), "3v1x ");
  one.which = history_range::order::newest;
  EXPECT_EQ(page(one), "4v1x ");
}

TEST_F(revision_rules_test, takes_the_sender_out_of_a_tombstone_silently) {
  auto x = deletion({2});
  x.messages[0].from_uid = "<ann>";
  run(x);
  erase();
  EXPECT_EQ(at(2).body.from_uid, "<ann>");
  auto seen = changes(0, 9).passed;
  x.messages[0].from_uid = "";
  EXPECT_EQ(run(x).changed, 0U);
  EXPECT_EQ(listed(changes(seen, 9)), "");
  erase();
  EXPECT_FALSE(files_hold("<ann>"));
}

TEST_F(revision_rules_test, fills_pages_with_and_without_tombstones) {
  constexpr auto oldest = history_range::order::oldest;
  run(deletion({1, 4, 6}));
  run(edit(3, "new"));
  for (auto erased = 0; erased < 2; ++erased, erase()) {
    EXPECT_EQ(page({.channel = a, .limit = 2}), "3v1 5 ");
    EXPECT_EQ(page({.channel = a, .limit = 2, .which = oldest}), "2 3v1 ");
    EXPECT_EQ(page({.channel = a, .limit = 3, .with_deleted = true}),
              "4v1x 5 6v1x ");
    EXPECT_EQ(page({.channel = a, .last = 4, .limit = 2, .with_deleted = true}),
              "3v1 4v1x ");
    EXPECT_EQ(
      page({.channel = a, .limit = 2, .which = oldest, .with_deleted = true}),
      "1v1x 2 ");
    EXPECT_TRUE(
      read({.channel = a, .limit = 9, .with_deleted = true}).missing.empty());
  }
}

TEST_F(revision_rules_test, counts_and_shows_only_the_remaining_messages) {
  auto last_id = at(5).body.message_id;
  run(deletion({3, 6}));
  run(edit(5, "new"));
  erase();
  EXPECT_EQ(read({.channel = a, .limit = 1, .own_of = "u", .own_above = 1})
              .expired_unread,
            1U);
  auto end = *end_of(a, node.replica(), nullptr);
  EXPECT_EQ(end.last_seq, 6U);
  EXPECT_EQ(end.expired, 1U);
  EXPECT_EQ(end.last_id, last_id);
  for (message_seq seq = 3; seq <= 5; ++seq)
    EXPECT_EQ(
      *view_of(fetch_readable::message{a, seq}, node.replica(), nullptr),
      seq == 4);
}

TEST_F(revision_rules_test, lists_each_message_at_its_latest_change) {
  run(edit(2, "one"));
  run(deletion({5, 3}));
  node.compact();
  run(edit(2, "two"));
  auto first = changes(0, 1);
  EXPECT_EQ(listed(first), "a5v1x ");
  EXPECT_LT(first.passed, first.latest);
  auto rest = changes(first.passed, 2);
  EXPECT_EQ(listed(rest), "a3v1x a2v2 ");
  EXPECT_EQ(rest.passed, rest.latest);
  EXPECT_EQ(listed(changes(UINT64_MAX, 9)), "");
  EXPECT_EQ(listed(changes(0, 9, "b")), "");
  EXPECT_EQ(listed(changes(0, 9, "")), "a5v1x a3v1x a2v2 ");
  hide("a", 3);
  EXPECT_EQ(listed(changes(0, 9)), "a5v1x a3v1x ");
}

TEST_F(revision_rules_test, finds_a_retried_send_whatever_its_row_holds) {
  auto id = at(2).body.message_id;
  run(edit(2, "new"));
  node.sql("UPDATE log SET rec = x'00' WHERE instr(rec, CAST('<a2>' AS BLOB))");
  run(deletion({3}));
  for (auto erased = 0; erased < 2; ++erased, erase()) {
    EXPECT_EQ(send("a", 2).message_id, id);
    EXPECT_EQ(send("a", 3).seq, 3U);
    EXPECT_EQ(page({.channel = a, .last = 4, .limit = 9}), "1 2v1 4 ");
  }
  EXPECT_EQ(node.tables.damage->size(), 0U);
}

TEST_F(revision_rules_test, finds_the_last_message_of_a_user_in_a_revision) {
  auto x = at(4);
  x.body.from_uid = "ann";
  run(*edit_of(a, x, {}));
  run(edit(5, "new"));
  search_own search{std::vector<position>(6), 1, 2,
                    std::make_shared<history_request>()};
  search.request->range.own_of = "ann";
  const auto& of = **node.replica().channels().find(1);
  EXPECT_EQ(*last_own_message(node.replica(), of, search), 4U);
  search.found = 6;
  EXPECT_EQ(*last_own_message(node.replica(), of, search), 6U);
}

} // namespace jindou::storage
