#include "messages/chat/groups/tables/join_row.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/support/entry_maker.hpp"
#include "tests/support/memory_tables.hpp"

#include <gtest/gtest.h>

#include <map>

namespace jindou::storage {

namespace {

class join_positions_test : public testing::Test {
protected:
  using positions = std::map<std::string, message_seq>;

  void run(const command::any& x) {
    const auto record = make_(x);
    state.keep(++position_, record);
    std::vector<slot_id> changed;
    const auto res = apply(state, record, position_, changed);
    ASSERT_TRUE(res && res->error == errc::none);
  }

  void send() {
    command::append_message x;
    x.message_id = position_ + 1;
    x.channel_type = team.type;
    x.channel_id = team.id;
    x.from_uid = "host";
    run(x);
  }

  void add(std::vector<std::string> uids, bool reset = false,
           std::uint64_t reset_id = 0) {
    run(command::members_add{team, command::list::subscriber, reset,
                             std::move(uids), reset_id});
  }

  positions joins() {
    const auto all = state.rows().list(rows_with<keyed::join_row>(team));
    positions res;
    for (const auto& x : *all)
      res[x.uid] = x.after_seq;
    return res;
  }

  const channel_key team{channel_type::group, "team"};
  memory_tables state{{}, {}};

private:
  test::entry_maker make_;
  position position_ = 100;
};

TEST_F(join_positions_test, writes_no_row_below_level_3) {
  state.mark().feature_level = 2;
  send();
  add({"ann"});
  add({"ann", "ben"}, true);
  EXPECT_EQ(joins(), positions{});
}

TEST_F(join_positions_test, keeps_the_join_only_of_those_who_stay) {
  state.mark().feature_level = third_feature_level;
  add({"ann"});
  EXPECT_EQ(joins(), positions{});
  send();
  add({"ben", "cem", "dan"});
  send();
  add({"eve"}, true, 7);
  add({"ann", "ben"}, false, 7);
  send();
  add({"dan"});
  add({"ann", "ben", "cem", "dan", "eve"}, true);
  EXPECT_EQ(
    joins(),
    (positions{{"ann", 0}, {"ben", 1}, {"cem", 3}, {"dan", 3}, {"eve", 2}}));

  run(command::members_remove{team, command::list::subscriber, {"ann"}});
  run(command::members_clear{team, command::list::deny});
  EXPECT_EQ(joins().size(), 4U);
  run(command::members_clear{team, command::list::subscriber});
  EXPECT_EQ(joins(), positions{});
}

TEST_F(join_positions_test, a_short_reset_leaves_no_row_of_a_removed_user) {
  state.mark().feature_level = third_feature_level;
  add({"ann", "ben"});
  send();
  add({"cem", "dan"});
  send();
  add({"ann", "cem", "eve"}, true);
  EXPECT_EQ(joins(), (positions{{"ann", 0}, {"cem", 1}, {"eve", 2}}));
}

} // namespace

} // namespace jindou::storage
