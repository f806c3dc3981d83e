#include "messages/chat/groups/labels.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>

// Tests label lists, and the command that stores them.

namespace jindou::test {

namespace {

/// The group has its own id and one member, and the feature level is 6.
struct label_rules_test : testing::Test, erasure_world {
  label_rules_test() {
    node.run(node.make.level(sixth_feature_level));
    run(command::members_add{group, command::list::subscriber, false, {"ann"}});
  }

  errc put(const std::string& list) {
    return run(command::labels_put{group, list}).error;
  }

  std::string stored() {
    return *storage::labels_of(node.replica().rows(), group);
  }

  /// True if a catch-up names the group after this change.
  bool is_news(const std::string& list) {
    const auto before = node.replica().mark().applied;
    EXPECT_EQ(put(list), errc::none);
    return storage::channel_news_of(node.replica(), group, before)->profile;
  }

  channel_key group{channel_type::group, "ticket"};
};

} // namespace

TEST(label_list_test, accepts_up_to_64_bytes_without_white_space) {
  for (const auto* x : {"a", "building:7", "\u5de5\u5355", "a,\"b\\"})
    EXPECT_TRUE(is_label(x)) << x;
  for (const auto* x : {"", " ", "a b", "a\t", "\n", "a\u00a0b", "\u3000",
                        "\u2028", "\ufeffa", "a\x1b"})
    EXPECT_FALSE(is_label(x)) << x;
  EXPECT_TRUE(is_label(std::string(64, 'x')));
  EXPECT_FALSE(is_label(std::string(65, 'x')));
}

TEST(label_list_test, selects_only_lists_with_all_wanted_labels) {
  const auto list = label_list_of({"open", "b:70", "Open", "open", "a"});
  EXPECT_EQ(list, "Open a b:70 open");
  for (const auto* x : {"", "Open", "open", "a open", "Open a b:70 open"})
    EXPECT_TRUE(has_labels(list, x)) << x;
  for (const auto* x : {"b:7", "pen", "OPEN", "a b", "A a", "open z"})
    EXPECT_FALSE(has_labels(list, x)) << x;
  EXPECT_FALSE(has_labels("", "a"));
}

TEST_F(label_rules_test, waits_for_level_7) {
  EXPECT_NE(put("open"), errc::none);
  EXPECT_EQ(stored(), "");
}

TEST_F(label_rules_test, marks_each_change_and_no_repetition) {
  raise_level();
  EXPECT_FALSE(is_news(""));
  EXPECT_TRUE(is_news("b:7 open"));
  EXPECT_FALSE(is_news("b:7 open"));
  EXPECT_TRUE(is_news("done"));
  EXPECT_EQ(stored(), "done");
  EXPECT_TRUE(is_news(""));
  EXPECT_FALSE(*node.replica().rows().has<keyed::group_labels_row>(group));
}

TEST_F(label_rules_test, has_the_flag_exactly_while_it_has_labels) {
  const auto has_flag = [this] {
    return (storage::member_facts_of(node.replica(), group, "")->flags
            & command::channel_flags::labelled)
           != 0;
  };
  raise_level();
  ASSERT_EQ(put("open"), errc::none);
  run(command::channel_put{group, command::channel_flags::ban});
  EXPECT_TRUE(has_flag());
  ASSERT_EQ(put(""), errc::none);
  EXPECT_FALSE(has_flag());
}

TEST_F(label_rules_test, gives_a_group_with_its_own_id_no_roles) {
  raise_level();
  ASSERT_EQ(put("open"), errc::none);
  EXPECT_FALSE(*storage::has_roles(node.replica(), group));
}

TEST_F(label_rules_test, labels_only_groups_that_exist) {
  raise_level();
  EXPECT_EQ(put(std::string(651, 'x')), errc::too_large);
  run(command::channel_put{group, command::channel_flags::disband});
  EXPECT_EQ(put("open"), errc::none);
  for (const auto& x : {channel_key{channel_type::person, "ann"},
                        channel_key{channel_type::info, "news"},
                        channel_key{channel_type::group, "news____cmd"}}) {
    group = x;
    run(command::channel_put{group, command::channel_flags::exists});
    EXPECT_EQ(put("open"), errc::unsupported) << x.id;
  }
  group = {channel_type::group, "unknown"};
  EXPECT_EQ(put("open"), errc::unsupported);
}

TEST_F(label_rules_test, erases_replaced_labels_from_the_files) {
  raise_level();
  ASSERT_EQ(put("agent:<mara>"), errc::none);
  node.state_checkpoint();
  ASSERT_TRUE(files_hold("<mara>"));
  ASSERT_EQ(put(""), errc::none);
  erase();
  EXPECT_FALSE(files_hold("<mara>"));
}

} // namespace jindou::test
