#include "actors/sessions/watcher_outbox.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors {
namespace {

class watcher_outbox_test : public testing::Test {
protected:
  static shared_bytes block_of(std::string_view x) {
    return shared_bytes{byte_vector{as_bytes(x).begin(), as_bytes(x).end()}};
  }

  /// The first letter of `text` is its chat, and its notice is that and "!".
  watcher_outbox::outcome push(const std::string& text, std::int64_t ms,
                               std::size_t weight_max = 10'000) {
    return aut.push({block_of(text), block_of(text.substr(0, 1) + "!"), ms},
                    weight_max);
  }

  std::string take() {
    std::vector<shared_bytes> all;
    aut.take(all);
    std::string res;
    for (const auto& x : all)
      res += as_text(x.span());
    return res;
  }

  watcher_outbox aut;
};

TEST_F(watcher_outbox_test, wakes_once_and_not_while_the_socket_is_full) {
  EXPECT_TRUE(push("a1", 0).wakes);
  EXPECT_FALSE(push("a2", 0).wakes);
  EXPECT_EQ(take(), "a1a2");
  aut.hold();
  EXPECT_FALSE(push("a3", 0).wakes);
  EXPECT_EQ(take(), "a3");
  EXPECT_TRUE(push("a4", 0).wakes);
}

TEST_F(watcher_outbox_test, skips_nothing_because_the_node_is_slow) {
  push("a1", 0);
  EXPECT_FALSE(push("a2", 60'000).has_skipped);
  EXPECT_EQ(take(), "a1a2");
}

TEST_F(watcher_outbox_test, keeps_one_notice_for_each_chat_that_has_skipped) {
  aut.hold();
  push("a1", 0);
  push("b1", 1);
  EXPECT_FALSE(push("a2", 5'000).has_skipped);
  EXPECT_TRUE(push("a3", 5'001).has_skipped);
  EXPECT_FALSE(push("a4", 10'001).has_skipped);
  EXPECT_TRUE(push("c1", 10'002).has_skipped);
  EXPECT_EQ(take(), "a!b!c1");
}

TEST_F(watcher_outbox_test, keeps_only_the_newest_block_beyond_its_limit) {
  EXPECT_FALSE(push("a1", 0, 1).has_skipped);
  EXPECT_TRUE(push("a2", 0, 1).has_skipped);
  EXPECT_EQ(take(), "a!a2");
}

} // namespace
} // namespace jindou::actors
