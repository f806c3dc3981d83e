#include "actors/pools/pusher/recv_writer.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "actors/services/notices/notice_schedule.hpp"
#include "actors/services/notices/notice_service.hpp"
#include "tests/support/recording_session.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::actors {

namespace {

struct notice_schedule_test : testing::Test {
  static notice_schedule::clock::time_point at(int ms) {
    return notice_schedule::clock::time_point{std::chrono::milliseconds{ms}};
  }

  bool add(const char* id, int ms) {
    return schedule.add({chat_change::kind::extras, {2, id}}, at(ms));
  }

  std::string take_all(int ms) {
    std::string res;
    while (const auto x = schedule.take(at(ms)))
      res += x->channel.id;
    return res;
  }

  /// Removes a user at time 0, and changes the members until `changes_end`.
  /// Returns the times at which the removal is due.
  static std::vector<int> removal_times(int changes_end) {
    using kind = chat_change::kind;
    notice_schedule all{9};
    all.add({kind::removal, {2, "a"}, "ann"}, at(0));
    std::vector<int> res;
    for (auto ms = 0; ms < 30'000; ms += 100) {
      all.add({kind::members, {2, ms <= changes_end ? "a" : "other"}}, at(ms));
      while (const auto x = all.take(at(ms)))
        if (x->what == kind::removal)
          res.push_back(ms);
    }
    return res;
  }

  notice_schedule schedule{2};
};

} // namespace

TEST_F(notice_schedule_test, sends_the_first_at_once_and_merges_the_next) {
  add("a", 0);
  add("a", 0);
  EXPECT_EQ(take_all(0), "a");
  add("a", 10);
  add("b", 20);
  add("a", 999);
  EXPECT_EQ(take_all(999), "b");
  EXPECT_EQ(schedule.next_time(), at(1'000));
  EXPECT_EQ(take_all(1'000), "a");
  add("a", 1'500);
  EXPECT_EQ(take_all(1'999), "");
  EXPECT_EQ(take_all(2'000), "a");
  EXPECT_EQ(take_all(3'000), "");
  EXPECT_FALSE(schedule.next_time());
}

TEST(notice_filter_test, drops_a_receipt_of_a_chat_whose_sender_is_not_here) {
  test::counting_io io;
  session_table online;
  auto ann = std::make_shared<test::recording_session>(1, io);
  session_identity who;
  who.uid = "ann";
  ann->establish(who);
  online.add(ann);
  const auto read_by = [&online](const char* uid, const channel_key& in) {
    return may_concern(online,
                       {chat_change::kind::receipts, in, {}, {{{uid}}}});
  };
  EXPECT_TRUE(read_by("ben", {channel_type::person, "ann@ben"}));
  EXPECT_TRUE(read_by("ben", {channel_type::person, "ben@ann"}));
  EXPECT_TRUE(read_by("ben", {channel_type::group, "ben@cem"}));
  EXPECT_FALSE(read_by("ann", {channel_type::person, "ann@ben"}));
  EXPECT_FALSE(read_by("ben", {channel_type::person, "ben@cem"}));
}

TEST_F(notice_schedule_test, keeps_other_users_and_kinds_apart) {
  notice_schedule large{9};
  for (const auto* uid : {"ann", "ben"})
    for (const auto what :
         {chat_change::kind::reading, chat_change::kind::settings})
      large.add({what, {2, "a"}, uid}, at(0));
  auto count = 0;
  while (large.take(at(0)))
    ++count;
  EXPECT_EQ(count, 4);
}

TEST_F(notice_schedule_test, merges_the_receipts_of_a_chat) {
  using list = std::vector<raised_receipt>;
  for (const auto& x :
       list{{{"ann", 2, 2}, 1, 1}, {{"ben", 0, 1}}, {{"ann", 3, 4}, 2, 2}})
    schedule.add({chat_change::kind::receipts, {2, "a"}, {}, {x}}, at(0));
  EXPECT_EQ(schedule.take(at(0)).value_or(chat_change{}).raised,
            (list{{{"ann", 3, 4}, 1, 1}, {{"ben", 0, 1}}}));
  const list later{{{"ben", 1, 1}, 0, 1}};
  schedule.add({chat_change::kind::receipts, {2, "a"}, {}, later}, at(1));
  EXPECT_FALSE(schedule.take(at(999)));
  EXPECT_EQ(schedule.take(at(1'000)).value_or(chat_change{}).raised, later);
}

TEST_F(notice_schedule_test, merges_reactions_from_the_first_unsent_one) {
  const auto react = [this](std::uint32_t after, int ms) {
    schedule.add({chat_change::kind::reactions, {2, "a"}, {}, {}, after},
                 at(ms));
  };
  react(4, 0);
  EXPECT_EQ(schedule.take(at(0)).value_or(chat_change{}).reactions_after, 4U);
  react(5, 1);
  react(6, 2);
  EXPECT_FALSE(schedule.take(at(999)));
  const auto merged = schedule.take(at(1'000));
  EXPECT_EQ(merged.value_or(chat_change{}).reactions_after, 5U);
  EXPECT_FALSE(schedule.take(at(2'000)));
}

TEST_F(notice_schedule_test, shortens_only_the_interval_of_receipts) {
  const chat_change receipts{chat_change::kind::receipts, {2, "r"}};
  schedule.change_receipt_interval(std::chrono::milliseconds{125});
  add("a", 0);
  schedule.add(receipts, at(0));
  EXPECT_EQ(take_all(0), "ar");
  add("a", 1);
  schedule.add(receipts, at(1));
  EXPECT_EQ(schedule.next_time(), at(125));
  EXPECT_EQ(take_all(124), "");
  schedule.change_receipt_interval(notice_schedule::interval);
  EXPECT_EQ(take_all(125), "r");
  schedule.add(receipts, at(126));
  EXPECT_EQ(take_all(1'124), "a");
  EXPECT_EQ(take_all(1'125), "r");
}

TEST_F(notice_schedule_test, rejects_only_new_changes_at_its_limit) {
  EXPECT_TRUE(add("a", 0) && add("b", 0));
  EXPECT_FALSE(add("c", 0));
  EXPECT_EQ(take_all(0), "ab");
  EXPECT_TRUE(add("a", 1));
  EXPECT_TRUE(add("c", 1'000));
  EXPECT_EQ(take_all(1'000), "ac");
}

TEST_F(notice_schedule_test, lets_a_removal_wait_for_the_end_of_a_reset) {
  EXPECT_EQ(removal_times(0), std::vector{1'000});
  EXPECT_EQ(removal_times(2'500), std::vector{4'000});
  EXPECT_EQ(removal_times(30'000), std::vector{10'000});
}

TEST(notice_message_test, is_a_command_of_the_system_that_is_not_stored) {
  const auto x = notice_message(
    notice_payload(chat_change::kind::removal, {2, "g\""}), 7, 9'000);
  const auto frame = recv_for(*x, x->items.at(0), "ann");
  EXPECT_TRUE(frame.flags.no_persist);
  EXPECT_FALSE(frame.flags.red_dot || frame.flags.sync_once);
  EXPECT_EQ(frame.from_uid, "");
  EXPECT_EQ(frame.client_msg_no, "7");
  EXPECT_EQ(frame.payload,
            R"({"type":99,"cmd":"memberUpdate","param":{"channel_id":"g\"",)"
            R"("channel_type":2,"group_no":"g\"","removed":1}})");
}

} // namespace jindou::actors
