#include "actors/chat/push/service/arrival_queue.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push {

namespace {

class arrival_queue_test : public testing::Test {
protected:
  void say(message_seq seq, std::vector<std::string> mentions = {}) {
    x.add({test::waiting_message(seq), std::move(mentions), members}, 5);
  }

  void say_directly(message_seq seq) {
    const auto to_dan
      = [](push_message& y) { y.channel = {channel_type::person, "ann@dan"}; };
    x.add({test::with_message(test::waiting_message(seq), to_dan)}, 5);
  }

  /// Returns the next pushes, such as "ben:1 cem:2-4".
  std::string take(bool only_first = false, int most = 99) {
    std::string res;
    for (; most > 0; --most)
      if (const auto one = x.take(only_first))
        res += ' ' + one->uid + ':' + test::pushed_ranges({one->push});
    return res.empty() ? res : res.substr(1);
  }

  std::shared_ptr<const std::vector<list_member>> members
    = std::make_shared<const std::vector<list_member>>(
      std::vector<list_member>{{"ann"}, {"ben"}, {"cem"}});
  arrival_queue x;
};

TEST_F(arrival_queue_test, lets_a_direct_message_pass_while_groups_wait) {
  say(1);
  EXPECT_TRUE(x.has_room());
  say_directly(7);
  EXPECT_EQ(take(true), "dan:7");
  EXPECT_EQ(x.late_ms(25), 20);
  EXPECT_EQ(take(), "cem:1 ben:1");
  EXPECT_TRUE(x.empty());
  EXPECT_EQ(x.bytes(), 0U);
}

TEST_F(arrival_queue_test, reads_on_only_after_the_groups_had_their_share) {
  say(1);
  for (const message_seq seq : {1, 2, 3})
    say_directly(seq);
  EXPECT_EQ(take(true, 3), "dan:1 dan:2 dan:3");
  EXPECT_FALSE(x.has_room());
  EXPECT_EQ(take(true), "cem:1");
  EXPECT_TRUE(x.has_room());
}

TEST_F(arrival_queue_test, keeps_the_order_of_a_chat_for_a_mentioned_user) {
  say(1);
  say(2, {"ben", "ben", "ann", "stranger"});
  say(3);
  EXPECT_EQ(take(), "ben:1 ben:2 cem:1 cem:2 cem:3 ben:3");
  EXPECT_EQ(x.bytes(), 0U);
}

TEST_F(arrival_queue_test, repeats_no_message_that_a_mentioned_user_has) {
  say(1);
  EXPECT_EQ(take(false, 1), "cem:1");
  say(2, {"cem"});
  say(3, {"cem", "ben"});
  EXPECT_EQ(take(), "cem:2 cem:3 ben:1 ben:2 ben:3");
  EXPECT_TRUE(x.empty());
}

TEST_F(arrival_queue_test, takes_only_the_newest_messages_along) {
  for (message_seq seq = 1; seq < 9; ++seq)
    say(seq);
  say(9, {"ben"});
  EXPECT_EQ(take(false, 4), "ben:1-6 ben:7 ben:8 ben:9");
  EXPECT_EQ(take().find("ben"), std::string::npos);
}

TEST_F(arrival_queue_test, fills_up_and_counts_a_shared_list_once) {
  members = std::make_shared<std::vector<list_member>>(1'000, list_member{"u"});
  message_seq seq = 0;
  while (x.has_room() && seq < 100'000)
    say(++seq);
  EXPECT_GT(seq, 10'000U);
  EXPECT_FALSE(x.has_room());
}

} // namespace

} // namespace jindou::actors::device_push
