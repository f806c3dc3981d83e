#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/chat/users/logout.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/push/push_reads.hpp"
#include "storage/chat/reminders/reminder_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the command and the query for the rows of reminders.

namespace jindou::test {

namespace {

struct reminder_rules_test : testing::Test, erasure_world {
  reminder_rules_test() {
    raise_level();
  }

  errc put(std::vector<keyed::reminder_row> rows) {
    return run(command::reminders_put{std::move(rows)}).error;
  }

  std::uint64_t version_of(const std::string& uid) {
    const auto row = node.replica().rows().find<keyed::reminder_row>(uid, team);
    return row->value_or(keyed::reminder_row{}).version;
  }

  std::string due_until(std::uint64_t ms) {
    const auto found
      = storage::view_of(fetch_due_reminders{1, ms}, node.replica());
    std::string res;
    for (const auto& x : found->rows)
      res += x.uid + std::to_string(x.due_ms) + ' ';
    return res;
  }

  channel_key team{channel_type::group, "team"};
};

TEST_F(reminder_rules_test, lists_each_row_once_in_the_order_of_time) {
  put({{"ann", team, 0, 30}, {"ben", team, 0, 10}, {"cat", team, 0, 20}});
  EXPECT_EQ(due_until(10), "ben10 cat20 ");
  node.state_checkpoint();
  put({{"ben", team, version_of("ben"), 40}, {"cat", team, version_of("cat")}});
  EXPECT_EQ(due_until(99), "ann30 ben40 ");
  EXPECT_EQ(version_of("cat"), 0U);
}

TEST_F(reminder_rules_test, lists_the_rows_of_all_users_after_a_key) {
  const channel_key zoo{channel_type::group, "zoo"};
  put({{"ann", team, 0, 30}, {"ann", zoo, 0, 10}, {"ben", team, 0, 20}});
  const auto count = [this](const fetch_reminder_page& x) {
    return storage::view_of(x, node.replica())->size();
  };
  EXPECT_EQ(count({1}), 3U);
  EXPECT_EQ(count({1, "ann", team}), 2U);
}

TEST_F(reminder_rules_test, writes_no_row_if_one_has_another_version) {
  put({{"ann", team, 0, 10}});
  const auto old = version_of("ann");
  EXPECT_EQ(put({{"ann", team, old, 20}}), errc::none);
  EXPECT_EQ(put({{"ben", team, 0, 5}, {"ann", team, old, 30}}),
            errc::version_conflict);
  EXPECT_EQ(put({{"ann", team}}), errc::version_conflict);
  EXPECT_EQ(due_until(99), "ann20 ");
  run(command::reminders_put{{{"ann", team}}, true});
  EXPECT_EQ(due_until(99), "");
}

TEST_F(reminder_rules_test, limits_the_rows_of_a_user) {
  put({{"ann", team, 0, 10}});
  for (int n = 1; n < 1'000; ++n)
    ASSERT_EQ(put({{"ann", {2, std::to_string(n)}, 0, 10}}), errc::none);
  EXPECT_EQ(put({{"ann", {2, "more"}, 0, 10}}), errc::too_large);
  EXPECT_EQ(put({{"ann", team, version_of("ann"), 20}}), errc::none);
  EXPECT_EQ(put({{"ben", team, 0, 10, 0, std::string(513, '1')}}),
            errc::too_large);
  EXPECT_EQ(put({{"", team, 0, 10}}), errc::invalid_argument);
}

TEST_F(reminder_rules_test, adds_no_row_while_its_user_is_erased) {
  run(command::control_put{
    std::string{running_erasure_prefix} + erasure_key("ann"), "job"});
  EXPECT_EQ(put({{"ann", team, 0, 10}}), errc::not_allowed);
  EXPECT_EQ(put({{"ben", team, 0, 10}}), errc::none);
}

TEST_F(reminder_rules_test, takes_a_token_or_a_login_for_a_new_user_of_a_uid) {
  const auto is_erased = [this](const std::string& uid) {
    return *storage::is_erased_receiver(node.replica(), uid);
  };
  EXPECT_FALSE(is_erased("ann"));
  for (const std::string uid : {"ann", "ben"}) {
    run(command::control_put{
      std::string{finished_erasure_prefix} + erasure_key(uid), "result"});
    for (const auto& x : logout_commands(uid, std::nullopt, {}, true))
      run(x);
    EXPECT_TRUE(is_erased(uid)) << "a logout makes no new user";
  }
  run(command::device_put{"ann", 1, device_level::master, "token"});
  EXPECT_FALSE(is_erased("ann"));
  run(keyed::put_row(keyed::last_seen_row{"ben"}));
  EXPECT_FALSE(is_erased("ben"));
}

} // namespace

} // namespace jindou::test
