#include "messages/chat/conversations/activation.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::test {
namespace {

struct activation_rules_test : testing::Test, revision_world {
  static channel_key group(std::string id) {
    return {channel_type::group, std::move(id)};
  }

  errc activate(std::string id, bool is_active = true) {
    return run(command::activation_put{"ann", group(std::move(id)), is_active})
      .error;
  }

  /// Lists the index, and checks it against the rows.
  std::string order() {
    using namespace keyed;
    auto& rows = node.replica().rows();
    const auto index
      = *rows.list(keyed::rows_with<activation_order_row>("ann"));
    EXPECT_EQ(rows.list(keyed::rows_with<activation_row>("ann"))->size(),
              index.size());
    std::string res;
    for (const auto& x : index) {
      const auto row = *rows.find<activation_row>("ann", x.channel);
      EXPECT_EQ(row.value_or(activation_row{}).time_us,
                activation_rank(x.rank));
      res += x.channel.id;
    }
    return res;
  }
};

TEST_F(activation_rules_test, lists_each_chat_once_with_the_latest_first) {
  raise_level();
  for (const auto* id : {"a", "b", "c", "a", "a"})
    EXPECT_EQ(activate(id), errc::none);
  EXPECT_EQ(order(), "acb");
  activate("c", false);
  activate("d", false);
  EXPECT_EQ(order(), "ab");
  EXPECT_EQ(activate(""), errc::invalid_argument);
}

TEST_F(activation_rules_test, ends_an_activation_with_its_conversation) {
  raise_level();
  for (const auto* id : {"a", "b", "c"}) {
    run(command::conversation_put{"ann", group(id)});
    activate(id);
  }
  run(command::conversations_drop{group("a"), {"ann"}});
  run(command::conversation_drop{"ann", group("c")});
  EXPECT_EQ(order(), "b");
}

} // namespace
} // namespace jindou::test
