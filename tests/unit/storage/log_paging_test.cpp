#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/log/queries/log_page.hpp"
#include "storage/log/readers/reader_actor.hpp"
#include "tests/unit/storage/applier_world.hpp"

namespace jindou::test {

/// Tests log paging with the applier and a real reader actor.
class log_paging_test : public applier_world {
protected:
  log_paging_test() {
    storage::reader_options x;
    x.store = std::make_shared<storage::reader>(
      *storage::reader::open(driver.options));
    x.counters = counters;
    reader = sys.spawn(storage::reading, std::move(x));
    start();
  }

  /// Reads the next page. Returns the channel id and sequence number of each
  /// message as text.
  std::string next(std::size_t most, std::size_t least = 1) {
    log_page_request query{{page.cursors}, least, most, "position"};
    query.with_announcements = true;
    page = *fetch<log_page>(std::move(query));
    std::string res;
    for (auto& x : page.messages)
      res += x.channel.id + std::to_string(x.stored.seq) + ' ';
    return res;
  }

  /// Stores three messages at feature level 2, and returns them.
  std::vector<logged_message> store_three() {
    send(order_of({driver.maker(group).newest_level()}));
    run({message("g", "1"), message("g", "2"), message("g", "3")});
    next(9);
    page.cursors[0].passed = 1;
    return page.messages;
  }

  log_page page{{{group, 1}}};
};

TEST_F(log_paging_test, has_what_was_stored_with_its_channel_and_seq) {
  auto by_number = message("", "2");
  by_number.chan_no = 1;
  auto refused = message("", "3");
  auto imported = message("old", "1");
  imported.flags = command::append_flags::imported;
  imported.imported_seq = 1;
  run({message("g", "1"), message("g", "1"),
       command::control_put{"position", "7"}, refused, message("h", "1"),
       by_number, imported});
  ASSERT_EQ(answers.at(0)->results.back().seq, 1U);
  EXPECT_EQ(next(9, 5), "");
  EXPECT_EQ(next(2), "g1 h1 ");
  EXPECT_EQ(page.messages.at(1).stored.body.chan_no, 2U);
  EXPECT_TRUE(page.more);
  EXPECT_EQ(next(9), "g2 ");
  EXPECT_FALSE(page.more);
  EXPECT_EQ(page.cursors[0].passed, 8U);
  EXPECT_EQ(page.cursors[0].value, "7");
  EXPECT_TRUE(page.cursors[0].had_messages);
}

TEST_F(log_paging_test, has_each_announcement_once) {
  const channel_key ticket{channel_type::group, "g"};
  command::observers_add team{ticket, {}};
  while (team.uids.size() < keyed::observer_row::observers_max)
    team.uids.push_back("o" + std::to_string(team.uids.size()));
  send(order_of({driver.maker(group).newest_level()}));
  run({command::channel_put{ticket, command::channel_flags::exists},
       message("g", "1"), team, command::alerts_put{ticket, true},
       command::alerts_put{ticket, false}, command::alerts_put{ticket, true},
       message("g", "2")});
  EXPECT_EQ(next(9), "g1 ");
  ASSERT_EQ(page.announcements.size(), team.uids.size());
  const auto first = page.announcements.back().index;
  EXPECT_EQ(next(9), "g2 ");
  ASSERT_EQ(page.announcements.size(), team.uids.size());
  EXPECT_EQ(page.announcements.front().index, first + 2);
}

TEST_F(log_paging_test, looks_for_no_announcement_among_messages) {
  const auto first = store_three().front().index;
  page.cursors[0].passed = first - 1;
  auto db = storage::connection::open({.path = folder.path() + "/store.db"});
  ASSERT_TRUE(db->run("DROP TABLE announcement"));
  EXPECT_EQ(next(9), "g1 g2 g3 ");
  EXPECT_TRUE(faults.empty());
}

TEST_F(log_paging_test, finds_seqs_after_their_hints_wrap_around) {
  for (int i = 0; i < 16; ++i)
    run(std::vector<command::any>(4'097, command::any{message("g", "")}));
  EXPECT_EQ(next(2), "g1 g2 ");
  page.cursors[0].passed = 65'535;
  EXPECT_EQ(next(3), "g65535 g65536 g65537 ");
}

TEST_F(log_paging_test, shortens_a_page_of_large_messages_and_skips_none) {
  std::string payload(600 << 10, 'x');
  auto large = message("g", "");
  large.payload = payload;
  run({large, large, message("g", "")});
  for (auto expected : {"g1 ", "g2 "}) {
    EXPECT_EQ(next(9), expected);
    EXPECT_TRUE(page.more);
  }
  EXPECT_EQ(next(9), "g3 ");
}

TEST_F(log_paging_test, has_the_latest_payload_and_no_deleted_message) {
  auto all = store_three();
  run({*edit_of(all[0].channel, all[0].stored, {"new", 0, "r"}),
       command::messages_delete{all[1].channel, {deletion_of(all[1].stored)}}});
  auto db = storage::connection::open({.path = folder.path() + "/store.db"});
  for (const auto* sql : {"SELECT 1", "DELETE FROM log WHERE pos IN (2, 3)"}) {
    ASSERT_TRUE(db->run(sql));
    page.cursors[0].passed = 1;
    ASSERT_EQ(next(9), "g1 g3 ");
    EXPECT_EQ(page.messages[0].stored.body.payload, "new");
    EXPECT_EQ(page.messages[0].stored.version, 1U);
    EXPECT_EQ(page.damaged, 0U);
  }
}

TEST_F(log_paging_test, shortens_a_page_whose_messages_have_grown) {
  const std::string payload(600 << 10, 'x');
  for (const auto& x : store_three())
    run({*edit_of(x.channel, x.stored, {payload, 0, "r"})});
  for (const auto* expected : {"g1 ", "g2 ", "g3 "})
    EXPECT_EQ(next(9), expected);
  EXPECT_FALSE(page.more);
}

TEST_F(log_paging_test, skips_a_corrupt_row_and_an_unknown_group) {
  run({message("g", "1"), message("g", "2")});
  auto db = storage::connection::open({.path = folder.path() + "/store.db"});
  ASSERT_TRUE(db->run("UPDATE log SET rec = x'00' "
                      "WHERE pos = (SELECT max(pos) - 1 FROM log)"));
  page.cursors.insert(page.cursors.begin(), log_cursor{9, 1});
  EXPECT_EQ(next(9), "g2 ");
  EXPECT_EQ(page.damaged, 1U);
  EXPECT_EQ(page.cursors[0].applied, 0U);
}

} // namespace jindou::test
