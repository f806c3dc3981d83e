#include "messages/chat/history/command_tables.hpp"
#include "storage/chat/history/retry_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <utility>
#include <vector>

// Tests what ends with a membership, and what outlives it.

namespace jindou::test {

namespace {

/// Ann and ben are the subscribers of version 1.
struct membership_rules_test : testing::Test, erasure_world {
  membership_rules_test() {
    raise_level();
    run(command::channel_put{crew, command::channel_flags::exists});
    add({"ann", "ben"});
  }

  void add(std::vector<std::string> uids, bool reset = false,
           std::uint64_t reset_id = 0) {
    run(command::members_add{crew, {}, reset, std::move(uids), reset_id});
  }

  void drop(const char* uid) {
    run(command::members_remove{crew, {}, {uid}});
  }

  std::string periods() {
    const auto all = node.replica().rows().list(
      keyed::rows_with<keyed::membership_row>(crew));
    std::string res;
    for (const auto& x : *all)
      res += x.uid + std::to_string(x.from_version) + "-"
             + std::to_string(x.to_version) + " ";
    return res;
  }

  /// Returns the read position, and the runs after it.
  std::string acknowledge(message_seq first, message_seq last) {
    run(command::conversations_open{commands, 1, 0, {"ann"}});
    run(command::conversation_read{"ann", commands, first, last});
    auto& rows = node.replica().rows();
    auto res = std::to_string(
      rows.find<storage::conversation_row>(std::string{"ann"}, commands)
        ->value_or(storage::conversation_row{})
        .read_to);
    const auto runs = rows.list(keyed::rows_with<keyed::acknowledged_row>());
    for (const auto& x : *runs)
      res
        += " " + std::to_string(x.first_seq) + "-" + std::to_string(x.last_seq);
    return res;
  }

  bool retries(const fetch_retries::message& x) {
    return *storage::view_of(x, node.replica()) != retry_verdict::skip;
  }

  const channel_key crew{2, "crew"};
  const channel_key commands{2, "crew____cmd"};
};

} // namespace

TEST_F(membership_rules_test, records_each_way_to_leave_and_to_return) {
  EXPECT_EQ(periods(), "");
  drop("ann");
  add({"ann", "cat"});
  EXPECT_EQ(periods(), "ann0-2 ann3-0 ");
  add({"ann", "cat"}, true);
  EXPECT_EQ(periods(), "ann0-2 ann3-0 ben0-4 ");
  run(command::members_clear{crew, {}});
  EXPECT_EQ(periods(), "ann0-2 ann3-5 ben0-4 cat0-5 ");
}

TEST_F(membership_rules_test, continues_through_a_reset_of_many_commands) {
  add({"cat"});
  drop("ann");
  add({"ann"});
  add({"dan"}, true, 7);
  add({"ann", "ben"}, false, 7);
  EXPECT_EQ(periods(), "ann0-3 ann4-0 cat0-5 ");
}

TEST_F(membership_rules_test, keeps_only_the_last_memberships) {
  constexpr auto most = keyed::membership_row::kept_max;
  for (std::size_t i = 0; i < most; ++i) {
    drop("ann");
    add({"ann"});
  }
  EXPECT_TRUE(periods().starts_with("ann3-4 "));
  EXPECT_EQ(std::ranges::count(periods(), '-'), most);
}

TEST_F(membership_rules_test, forgot_the_acknowledgements_after_a_gap) {
  EXPECT_EQ(acknowledge(4, 4), "0 4-4");
  EXPECT_EQ(acknowledge(5, 6), "0 4-6");
  EXPECT_EQ(acknowledge(9, 9), "0 4-6 9-9");
  EXPECT_EQ(acknowledge(1, 2), "2 4-6 9-9");
  EXPECT_EQ(acknowledge(1, 3), "6 9-9");
  EXPECT_EQ(acknowledge(1, 12), "12");
}

TEST_F(membership_rules_test, retried_a_recv_after_the_membership) {
  send("crew", 1);
  EXPECT_TRUE(retries({crew, 1, "ann"}));
  drop("ann");
  EXPECT_FALSE(retries({crew, 1, "ann"}));
  EXPECT_TRUE(retries({commands, 1, "ann"}));
  add({"ann"});
  send("crew", 2);
  EXPECT_FALSE(retries({crew, 1, "ann"}));
  EXPECT_TRUE(retries({crew, 2, "ann"}));
  add({"ben"}, true);
  EXPECT_FALSE(retries({crew, 2, "ann"}));
  EXPECT_TRUE(retries({crew, 1, "ben"}));
  run(command::channel_disband{crew});
  EXPECT_FALSE(retries({crew, 1, "ben"}));
}

TEST(membership_level_test, changes_nothing_below_the_fourth_level) {
  erasure_world x;
  const channel_key crew{2, "crew"};
  x.node.run(x.node.make.level(third_feature_level));
  x.run(command::members_add{crew, {}, false, {"ann"}});
  x.run(command::members_remove{crew, {}, {"ann"}});
  x.run(command::conversations_open{crew, 1, 0, {"ann"}});
  x.run(command::conversation_read{"ann", crew, 3, 3});
  auto& rows = x.node.replica().rows();
  EXPECT_FALSE(*rows.has<keyed::membership_row>(crew));
  EXPECT_FALSE(*rows.has<keyed::acknowledged_row>());
  command::append_message versioned;
  versioned.channel_id = "crew____cmd";
  versioned.flags = command::append_flags::list_version;
  EXPECT_EQ(x.run(versioned).error, errc::corrupt);
}

} // namespace jindou::test
