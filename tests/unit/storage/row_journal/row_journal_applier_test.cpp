#include "storage/sqlite/sqlite.hpp"
#include "tests/unit/storage/applier_world.hpp"

#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

namespace {

/// An applier whose row journal is overdue at 128 KiB.
class row_journal_applier_test : public applier_world {
protected:
  row_journal_applier_test() {
    auto chosen = options();
    chosen.state.clean_bytes_max = 0;
    aut = sys.spawn(storage::applier, std::move(chosen));
    send(order_of({driver.maker(group).newest_level()}));
  }

  /// Gives `count` new users a conversation, in about 80 bytes of journal each.
  void open_chats(int count) {
    command::conversations_open x{.channel = team, .uids = {}};
    while (std::ssize(x.uids) < count)
      x.uids.push_back(std::to_string(++users));
    run({x});
  }

  std::int64_t count(const std::string& rows) const {
    auto db = *storage::connection::open({.path = folder / "store.db"});
    return *db.number("SELECT count(*) FROM " + rows);
  }

  const channel_key team{channel_type::group, "team"};
  int users = 0;
};

} // namespace

TEST_F(row_journal_applier_test, compacts_a_small_journal_in_its_turn) {
  open_chats(3);
  for (unsigned i = 1; i <= storage::row_journal::compactions_per_turn; ++i) {
    EXPECT_EQ(count("conversation"), 0) << i;
    // Neither a leave nor a deletion brings the compaction forward.
    run({message("team", std::to_string(i)),
         command::conversations_drop{team, {"1"}}, command::control_drop{"x"}});
    pass(1s);
    pass(31s);
  }
  EXPECT_EQ(count("conversation"), 2);
  EXPECT_EQ(count("row_journal"), 0);
}

TEST_F(row_journal_applier_test, compacts_the_journal_of_a_quiet_replica) {
  open_chats(3);
  pass(1s);
  EXPECT_EQ(count("row_journal"), 1);
  pass(31s);
  EXPECT_EQ(count("conversation"), 3);
}

TEST_F(row_journal_applier_test, compacts_at_once_for_a_reader_of_the_tables) {
  open_chats(3);
  ASSERT_TRUE(fetch<std::uint64_t>(start_checkpoint{group, {}}));
  EXPECT_EQ(count("conversation"), 3);
  open_chats(3);
  pass(1s);
  EXPECT_EQ(count("conversation"), 3) << "the request has ended";
  ASSERT_TRUE(fetch<std::uint64_t>(start_checkpoint{group, {}}));
  EXPECT_EQ(count("conversation"), 6);
}

TEST_F(row_journal_applier_test, stops_applying_while_its_journal_is_full) {
  hold = true;
  std::deque<cut_work_ptr> steps;
  for (std::size_t sent = 1; answers.size() == sent; ++sent) {
    ASSERT_LT(sent, 40U);
    open_chats(200);
    if (!works.empty() && works[0]->what == storage::state_change::kind::fold) {
      steps.push_back(works[0]);
      works.pop_front();
    }
    write_works();
    settle();
  }
  ASSERT_EQ(steps.size(), 1U);
  const auto answered = answers.size();
  hold = false;
  works.push_back(steps[0]);
  write_works();
  settle();
  EXPECT_EQ(answers.size(), answered + 1);
}

TEST_F(row_journal_applier_test, quarantines_a_group_with_a_corrupt_row) {
  open_chats(3);
  pass(1s);
  stop();
  auto db = *storage::connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(db.run("UPDATE row_journal SET b = "
                     "CAST(replace(b, 'team', 'teem') AS BLOB)"));
  driver.open();
  start();
  const auto view = fetch<channel_view>(fetch_channel{team, {}});
  ASSERT_FALSE(view);
  EXPECT_EQ(view.error(), errc::corrupt);
  EXPECT_EQ(aside, std::vector<group_id>{group});
  EXPECT_TRUE(faults.empty());
}

} // namespace jindou::test
