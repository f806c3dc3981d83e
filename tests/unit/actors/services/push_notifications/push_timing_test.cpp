#include "actors/chat/push/service/limits/chat_pacer.hpp"
#include "actors/chat/push/service/limits/device_limits.hpp"
#include "actors/chat/push/service/limits/retry_queue.hpp"
#include "actors/chat/push/service/push_stats.hpp"
#include "actors/chat/push/service/receivers/large_mentions.hpp"
#include "actors/chat/push/service/receivers/recent_reads.hpp"
#include "actors/chat/push/service/waiting_streams.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push {

namespace {

using test::pushed_ranges;
using test::waiting_message;

TEST(chat_pacer_test, waits_for_the_delay_and_for_the_interval) {
  chat_pacer x;
  x.add("ben", waiting_message(1, "ann", 5'000));
  EXPECT_TRUE(x.take_due(4'999, 9).empty());
  auto first = x.take_due(5'000, 9).at(0);
  EXPECT_EQ(first.uid, "ben");
  x.add("ben", waiting_message(2));
  EXPECT_TRUE(x.take_due(99'000, 9).empty()) << "the chat is being checked";
  first.all.clear();
  x.finish(first, 15'000);
  x.add("ben", waiting_message(3));
  x.add("cem", waiting_message(3));
  EXPECT_EQ(x.take_due(14'999, 9).at(0).uid, "cem");
  EXPECT_EQ(pushed_ranges(x.take_due(15'000, 9).at(0).all), "2 3");
}

TEST(chat_pacer_test, keeps_the_order_of_messages_that_wait_again) {
  chat_pacer x;
  x.add("ben", waiting_message(1));
  const auto taken = x.take_due(0, 9).at(0);
  x.add("ben", waiting_message(2));
  x.finish(taken, 0);
  EXPECT_EQ(pushed_ranges(x.take_due(0, 9).at(0).all), "1 2");
}

TEST(chat_pacer_test, becomes_due_in_a_chat_that_never_pauses) {
  chat_pacer x;
  for (message_seq i = 1; i <= 50; ++i)
    x.add("ben", waiting_message(i, "ann", static_cast<std::int64_t>(i) + 99));
  EXPECT_EQ(pushed_ranges(x.take_due(100, 9).at(0).all), "1 2-48 49 50");
}

TEST(chat_pacer_test, lets_no_flood_replace_a_mention_or_another_sender) {
  chat_pacer x;
  x.add("ben", waiting_message(1, "troll"));
  x.add("ben", test::waiting_mention(2));
  x.add("ben", waiting_message(3, "cem"));
  for (message_seq i = 4; i <= 9; ++i) {
    x.add("ben", waiting_message(i, "troll"));
    x.add("ben", test::waiting_reaction(1));
  }
  EXPECT_EQ(pushed_ranges(x.take_due(0, 9).at(0).all), "1 2 3 4-9");
}

TEST(chat_pacer_test, gives_mentions_three_of_four_turns) {
  chat_pacer x;
  for (const auto* uid : {"a", "b", "c", "1", "2", "3", "4"})
    x.add(uid, waiting_message(1));
  for (const auto* uid : {"1", "2", "3", "4"})
    x.add(uid, test::waiting_mention(2));
  EXPECT_EQ(x.late_ms(70), 70);
  std::string order;
  for (int i = 0; i < 7; ++i)
    order += x.take_due(70, 1).at(0).uid;
  EXPECT_EQ(order, "123a4bc");
  EXPECT_EQ(x.late_ms(70), 0);
}

TEST(chat_pacer_test, fills_up_and_forgets_a_chat_after_its_pause) {
  chat_pacer x;
  std::size_t users = 0;
  while (x.has_room())
    x.add(std::to_string(users++), waiting_message(1));
  EXPECT_GT(users, 35'000U);
  for (auto& one : x.take_due(0, users)) {
    one.all.clear();
    x.finish(one, 10);
  }
  EXPECT_TRUE(x.take_due(10, 1).empty());
  EXPECT_EQ(x.bytes(), 0U);
}

TEST(chat_pacer_test, grows_with_a_large_memory_limit) {
  constexpr std::uint64_t gib = 1 << 30;
  EXPECT_EQ(chat_pacer::bytes_for(0), chat_pacer::usual_bytes);
  EXPECT_EQ(chat_pacer::bytes_for(2 * gib), chat_pacer::usual_bytes);
  EXPECT_EQ(chat_pacer::bytes_for(16 * gib), gib / 4);
  EXPECT_EQ(chat_pacer::bytes_for(1'000 * gib), gib / 2);
}

TEST(chat_pacer_test, keeps_what_a_read_position_cannot_decide) {
  chat_pacer x;
  auto stream = waiting_message(2);
  stream.marks_from_ms = 1;
  x.add("ben", waiting_message(1));
  x.add("ben", stream);
  x.add("ben", test::with_message(waiting_message(3), [](auto& one) {
          one.announced = keyed::announced_by::assignment;
        }));
  x.add("ben", test::waiting_reaction(1));
  EXPECT_TRUE(x.take_read("cem", test::pushed_group, 9, 0).empty());
  EXPECT_EQ(x.take_read("ben", test::pushed_group, 9, 0).size(), 1U);
  EXPECT_EQ(pushed_ranges(x.take_due(0, 9).at(0).all), "2 3 r1");
}

TEST(chat_pacer_test, keeps_the_place_of_a_busy_user) {
  chat_pacer x;
  for (const auto* uid : {"ben", "cem", "dan"})
    x.add(uid, waiting_message(1));
  EXPECT_EQ(x.take_due(0, 1, {"ben"}).at(0).uid, "cem");
  EXPECT_EQ(x.take_due(0, 1).at(0).uid, "ben");
}

TEST(recent_reads_test, keeps_the_highest_position_within_its_limits) {
  const auto& chat = test::pushed_group;
  recent_reads x{10'000};
  x.expire(0);
  x.add("ben", chat, 7);
  x.expire(recent_reads::kept_ms);
  x.add("ben", chat, 3);
  EXPECT_EQ(x.read_to("ben", chat), 7U);
  EXPECT_EQ(x.read_to("cem", chat), 0U);
  x.expire(2 * recent_reads::kept_ms);
  EXPECT_EQ(x.read_to("ben", chat), 3U);
  for (int i = 0; i < 100; ++i)
    x.add(std::to_string(i), chat, 1);
  EXPECT_EQ(x.read_to("ben", chat), 0U);
  EXPECT_EQ(x.read_to("99", chat), 1U);
}

chat_push push_to_device(std::string device, message_seq seq,
                         push_provider provider = push_provider::apns) {
  return {"ben",
          test::pushed_group,
          {waiting_message(seq)},
          std::move(device),
          provider};
}

bool room_at_apns(const push_destination& x, bool) {
  return x.provider == push_provider::apns;
}

TEST(retry_queue_test, returns_the_due_pushes_that_have_room) {
  retry_queue x;
  x.add(push_to_device("a", 1), 20);
  x.add(push_to_device("b", 1), 10);
  x.add(push_to_device("c", 1, push_provider::fcm), 0);
  EXPECT_EQ(x.take_due(19, room_at_apns).value_or(chat_push{}).device, "b");
  EXPECT_FALSE(x.take_due(19, room_at_apns));
  EXPECT_EQ(x.late_ms(push_provider::apns, 19), 0);
  EXPECT_EQ(x.late_ms(push_provider::fcm, 19), 19);
}

TEST(retry_queue_test, passes_a_busy_user_only_while_requests_are_spare) {
  retry_queue x;
  auto later = push_to_device("b", 1);
  later.uid = "cat";
  x.add(push_to_device("a", 1), 10);
  x.add(later, 20);
  const auto next = [&x](const busy_users& busy, bool is_spare) {
    const auto has_spare = [is_spare](const auto&) { return is_spare; };
    return x.take_due(30, room_at_apns, busy, has_spare)
      .value_or(chat_push{})
      .device;
  };
  EXPECT_EQ(next({"ben"}, false), "");
  EXPECT_EQ(next({"ben"}, true), "b");
  EXPECT_EQ(next({"ben"}, true), "");
  EXPECT_EQ(next({}, false), "a");
}

TEST(retry_queue_test, keeps_the_newest_push_of_a_device_and_chat) {
  retry_queue x;
  for (const message_seq seq : {2, 4, 3})
    x.add(push_to_device("a", seq), 0);
  const auto due = x.take_due(0, room_at_apns).value_or(chat_push{});
  EXPECT_EQ(pushed_ranges(due.all), "2-4");
  EXPECT_EQ(x.bytes(), 0U);
}

TEST(retry_queue_test, lets_no_group_displace_a_mention) {
  retry_queue x{4 * queued_bytes_of(push_to_device("a", 1))};
  auto mention = push_to_device("m", 1);
  mention.all = {test::waiting_mention(1)};
  x.add(mention, 0);
  std::string dropped;
  for (const auto* device : {"a", "b", "c", "d", "e"})
    for (const auto& lost : x.add(push_to_device(device, 2), 0))
      dropped += lost.device;
  EXPECT_EQ(dropped, "ab");
}

TEST(retry_queue_test, drops_the_oldest_push_at_its_limit) {
  retry_queue x{2 * queued_bytes_of(push_to_device("a", 1))};
  EXPECT_TRUE(x.add(push_to_device("a", 1), 30).empty());
  EXPECT_TRUE(x.add(push_to_device("b", 1), 10).empty());
  const auto dropped = x.add(push_to_device("c", 1), 20);
  ASSERT_EQ(dropped.size(), 1U);
  EXPECT_EQ(dropped[0].device, "a");
}

TEST(retry_queue_test, lets_one_device_lose_only_its_own_small_talk) {
  retry_queue x{200 * queued_bytes_of(push_to_device("a", 1))};
  x.add(push_to_device("other", 1), 0);
  auto mention = push_to_device("slow", 1);
  mention.all = {test::waiting_mention(1)};
  x.add(mention, 0);
  x.add(push_to_device("slow", 2), 0);
  std::vector<message_seq> dropped;
  for (message_seq i = 3; i <= 500; ++i) {
    auto one = push_to_device("slow", i);
    one.channel.id = std::to_string(i);
    for (const auto& lost : x.add(one, 0)) {
      EXPECT_EQ(lost.device, "slow");
      dropped.push_back(lost.all[0].message->seq);
    }
  }
  ASSERT_EQ(dropped.size(), 400U);
  EXPECT_EQ(dropped.front(), 2U);
}

class waiting_streams_test : public testing::Test {
protected:
  waiting_streams_test() {
    x.add({waiting_message(1)}, {});
  }

  /// Looks at the stream whenever that is due, and returns when its wait ends.
  std::int64_t run_until(std::int64_t end_ms) {
    for (; now_ms <= end_ms; now_ms += 100)
      for (const auto& one : x.take_due(now_ms, 9))
        if (const auto res = x.note(*one, streams, {now_ms, now_ms}))
          return res->push.message->sent_ms;
    return -1;
  }

  waiting_streams x;
  std::vector<stream_state> streams = test::one_stream(stream_status::open, "");
  std::int64_t now_ms = 0;
};

TEST_F(waiting_streams_test, ends_the_wait_soon_after_the_end_of_the_stream) {
  EXPECT_EQ(run_until(3'000), -1);
  streams[0].status = stream_status::closed;
  x.on_change(test::pushed_group);
  EXPECT_EQ(run_until(99'000), 3'100);
  EXPECT_EQ(run_until(199'000), -1);
  EXPECT_EQ(x.bytes(), 0U);
}

TEST_F(waiting_streams_test, ends_the_wait_a_minute_after_the_last_event) {
  EXPECT_EQ(run_until(55'000), -1);
  streams[0].text.resize(1);
  EXPECT_EQ(run_until(999'000), 120'000);
}

TEST_F(waiting_streams_test, waits_for_the_main_stream_after_another) {
  streams = test::one_stream(stream_status::closed, "Let me think");
  streams[0].key = "thinking";
  EXPECT_EQ(run_until(25'000), -1);
  streams.push_back(test::one_stream(stream_status::closed, "At nine")[0]);
  EXPECT_EQ(run_until(99'000), 30'000);
}

TEST_F(waiting_streams_test, waits_for_an_hour_at_most) {
  std::int64_t res = -1;
  for (; res < 0 && now_ms < 9'000'000; res = run_until(now_ms + 20'000))
    ++streams[0].seq;
  EXPECT_EQ(res, 3'610'000);
}

TEST(large_mentions_test, allows_a_group_six_in_any_hour) {
  large_mentions x;
  for (std::int64_t i = 0; i < 6; ++i)
    EXPECT_TRUE(x.add({waiting_message(1)}, i));
  EXPECT_FALSE(x.add({waiting_message(1)}, 3'599'999));
  EXPECT_TRUE(x.add({test::with_message(waiting_message(1),
                                        [](auto& y) { y.channel.id = "b"; })},
                    3'599'999));
  EXPECT_TRUE(x.add({waiting_message(1)}, 3'600'000));
  EXPECT_FALSE(x.add({waiting_message(1)}, 3'600'000));
}

TEST(large_mentions_test, passes_one_page_at_a_time) {
  large_mentions x;
  x.add({waiting_message(1), {"ben"}}, 0);
  std::vector<list_member> page{{"ann"}, {"ben"}};
  page.resize(large_mentions::page_size, {"cem"});
  EXPECT_EQ(x.pass(x.take_due(0).value(), page).size(), 48U);
  EXPECT_FALSE(x.take_due(99));
  const auto next = x.take_due(100).value();
  EXPECT_EQ(next.after, "cem");
  EXPECT_EQ(x.pass(next, {{"dan"}}).size(), 1U);
  EXPECT_FALSE(x.take_due(200));
}

TEST(large_mentions_test, lets_only_the_newest_post_follow_a_running_one) {
  large_mentions x;
  for (message_seq seq = 1; seq < 100; ++seq)
    EXPECT_TRUE(x.add_post({waiting_message(seq)}));
  const auto first = x.take_due(0).value();
  EXPECT_TRUE(x.add_post({waiting_message(100)}));
  EXPECT_FALSE(x.take_due(100));
  x.pass(first, {{"dan"}});
  const auto next = x.take_due(100).value();
  EXPECT_EQ(next.what.push.message->seq, 100U);
  EXPECT_EQ(next.what.push.first_seq, 2U);
  x.drop(next);
  EXPECT_TRUE(x.empty());
  x.add_post({waiting_message(101)});
  EXPECT_TRUE(x.take_due(200));
}

TEST(device_limits_test, allows_60_attempts_in_any_minute) {
  device_limits x;
  for (std::int64_t i = 0; i < 60; ++i) {
    EXPECT_EQ(x.free_from("a"), 0);
    x.note_attempt("a", 1'000 + i);
  }
  EXPECT_EQ(x.free_from("a"), 61'000);
  EXPECT_EQ(x.free_from("b"), 0);
  x.note_attempt("a", 61'000);
  EXPECT_EQ(x.free_from("a"), 61'001);
}

TEST(device_limits_test, forgets_the_device_that_was_unused_longest) {
  device_limits x;
  x.rest_until("a", 10);
  x.note_attempt("b", 0);
  x.rest_until("b", 10);
  x.note_attempt("a", 0);
  for (std::size_t i = 1; i < device_limits::devices_max; ++i)
    x.note_attempt(std::to_string(i), 0);
  EXPECT_TRUE(x.is_resting("a", 9));
  EXPECT_FALSE(x.is_resting("a", 10));
  EXPECT_FALSE(x.is_resting("b", 9));
}

TEST(device_limits_test, keeps_only_the_devices_that_are_limited) {
  device_limits x;
  x.rest_until("resting", INT64_MAX);
  x.pause_until("paused", INT64_MAX);
  for (std::int64_t s = 0; s < 1'000; ++s)
    x.note_attempt(std::to_string(s), s * 1'000);
  EXPECT_EQ(x.size(), 2U + 60U);
  EXPECT_TRUE(x.is_resting("resting", 1'000'000));
  EXPECT_EQ(x.free_from("paused"), INT64_MAX);
}

TEST(push_stats_test, measures_the_time_with_only_failures) {
  constexpr auto apns = push_provider::apns;
  push_stats x;
  x.add(apns, push_result::removed, 0);
  x.add(apns, push_result::retried, 1'000);
  EXPECT_EQ(x.failing_ms(apns, 301'000), 0) << "one failure is no series";
  x.add(apns, push_result::rested, 200'000);
  x.add(push_provider::fcm, push_result::sent, 250'000);
  EXPECT_EQ(x.failing_ms(apns, 301'000), 300'000);
  x.add(apns, push_result::dropped, 500'000);
  EXPECT_EQ(x.failing_ms(apns, 500'001), 1);
  x.add(apns, push_result::sent, 500'002);
  EXPECT_EQ(x.failing_ms(apns, 500'003), 0);
}

} // namespace

} // namespace jindou::actors::device_push
