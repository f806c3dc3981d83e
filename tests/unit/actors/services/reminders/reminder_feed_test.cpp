#include "actors/chat/reminders/service/rows/reminder_eraser.hpp"
#include "actors/chat/reminders/service/user_reminders.hpp"
#include "messages/wire/frame.hpp"
#include "tests/unit/actors/services/reminders/reminder_world.hpp"

// Tests the times of reminders with a virtual clock. The end-to-end tests have
// the rules that reminders share with pushes.

namespace jindou::actors::reminders {

namespace {

using reminder_feed_test = reminder_world;

TEST_F(reminder_feed_test, reports_all_chats_when_the_first_one_has_waited) {
  say();
  jump(minute_ms);
  say("amy@ben", 2);
  jump((4 * minute_ms) - 1'000);
  EXPECT_EQ(requests, 0U);
  pass(2'000);
  jump(hour_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(taken[0]["uid"], "ben");
  ASSERT_EQ(taken[0]["chats"].size(), 2U);
  EXPECT_EQ(taken[0]["chats"][0]["channel_id"], "amy");
}

TEST_F(reminder_feed_test, counts_the_delay_from_the_oldest_unread_message) {
  const auto first = say().stored.seq;
  jump(4 * minute_ms);
  const auto second = say().stored.seq;
  pass(1'000);
  read_to["ann@ben"] = first;
  jump(4 * minute_ms);
  EXPECT_EQ(requests, 0U);
  jump(minute_ms + 1'000);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(last_reported(), std::vector{second});
}

TEST_F(reminder_feed_test,
       reports_a_busy_chat_whose_first_message_is_recalled) {
  auto& first = say();
  jump(minute_ms);
  remove({&first});
  for (int n = 0; n < 360; ++n) {
    say();
    pass(1'000);
  }
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(last_reported().size(), 5U);
  EXPECT_LT(writes, 40U) << "the messages of 10 seconds share a write";
}

TEST_F(reminder_feed_test, reports_a_chat_again_when_it_was_read) {
  const auto first = say().stored.seq;
  jump(6 * minute_ms);
  read_to["ann@ben"] = first;
  const auto second = say().stored.seq;
  jump(6 * minute_ms);
  ASSERT_EQ(requests, 2U);
  EXPECT_EQ(last_reported(), std::vector{second});
  EXPECT_NE(taken[0]["id"], taken[1]["id"]);
}

TEST_F(reminder_feed_test, reports_the_new_messages_of_a_chat_after_a_day) {
  say();
  say("amy@ben");
  jump(6 * minute_ms);
  std::vector<message_seq> later{say().stored.seq};
  jump(hour_ms);
  const auto writes_before = writes;
  later.push_back(say().stored.seq);
  jump(10 * minute_ms);
  EXPECT_EQ(writes, writes_before);
  jump((22 * hour_ms) - (10 * minute_ms));
  EXPECT_EQ(requests, 1U);
  jump(hour_ms);
  ASSERT_EQ(requests, 2U);
  EXPECT_EQ(taken[1]["chats"].size(), 1U) << "amy has written nothing new";
  EXPECT_EQ(last_reported(), later);
  jump(25 * hour_ms);
  EXPECT_EQ(requests, 2U);
  EXPECT_TRUE(rows.empty());
}

TEST_F(reminder_feed_test, waits_for_the_end_of_a_stream) {
  auto& x = say();
  x.stored.body.setting = wire::setting::stream;
  x.stored.body.client_msg_no = "answer";
  read_to["ann@ben"] = x.stored.seq; // ben has seen only its start.
  streams.emplace_back().key = main_stream;
  for (int n = 0; n < 20; ++n) {
    streams[0].text.push_back(std::byte{'a'});
    jump(30'000);
  }
  jump(2 * minute_ms);
  jump(4 * minute_ms);
  EXPECT_EQ(requests, 0U);
  jump(2 * minute_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(taken[0]["chats"][0]["messages"][0]["text"], std::string(20, 'a'));
}

TEST_F(reminder_feed_test, repeats_a_request_unchanged_after_hours) {
  status = 503;
  say();
  jump(6 * minute_ms);
  say();
  say("amy@ben", 2);
  for (int n = 0; n < 5; ++n)
    jump(hour_ms);
  EXPECT_GT(tested->backlog().lag_ms, 4 * hour_ms);
  start();
  status = 200;
  jump(6 * minute_ms);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0], attempts[0]);
  EXPECT_EQ(taken[1]["chats"].size(), 1U);
  EXPECT_EQ(taken[1]["chats"][0]["channel_id"], "amy");
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(reminder_feed_test, loses_nothing_in_a_crash_at_any_step) {
  say();
  start();
  pass(1'000);
  status = hang;
  jump(6 * minute_ms);
  for (const auto& respond : std::exchange(hanging, {}))
    respond({.failure = "timeout"});
  pass(0);
  status = 200;
  start();
  jump(minute_ms);
  logs[1].values["reminders"] = "2"; // The position was not saved.
  start();
  jump(hour_ms);
  ASSERT_EQ(attempts.size(), 2U);
  EXPECT_EQ(attempts[0], attempts[1]);
}

TEST_F(reminder_feed_test, reports_a_message_after_hours_without_a_node) {
  pass(2'000);
  say();
  say("amy@ben", 2);
  now += 5 * hour_ms;
  start();
  pass(11'000);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(taken[0]["chats"].size(), 2U);
}

TEST_F(reminder_feed_test, keeps_the_position_while_the_store_takes_no_row) {
  store_full = true;
  say();
  pass(61'000);
  EXPECT_GT(tested->backlog().lag_ms, minute_ms);
  store_full = false;
  start();
  jump(5 * minute_ms);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(reminder_feed_test, reads_a_member_list_again_after_a_failure) {
  subscribers["team"] = {"ann", "ben"};
  failing_group_reads = 1;
  store(1, "", {channel_type::group, "team"}).stored.body.flags
    = command::append_flags::red_dot;
  pass(2'000);
  jump(6 * minute_ms);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["uid"], "ben");
}

TEST_F(reminder_feed_test, leaves_out_what_expires_between_two_attempts) {
  status = 503;
  say().stored.body.expire = 600;
  const auto lasting = say().stored.seq;
  say("ann@cat").stored.body.expire = 600;
  jump(6 * minute_ms);
  ASSERT_GE(attempts.size(), 2U);
  EXPECT_EQ(attempts[0]["chats"][0]["messages"].size(), 2U);
  now += 5 * minute_ms;
  status = 200;
  pass(2'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["id"], attempts[0]["id"]);
  EXPECT_EQ(last_reported(), std::vector{lasting});
  EXPECT_EQ(rows.size(), 1U);
}

TEST_F(reminder_feed_test, keeps_a_message_that_is_noted_during_a_check) {
  const auto first = say().stored.seq;
  pass(1'000);
  read_to["ann@ben"] = first;
  before_write = [this, first] {
    auto& row = rows.begin()->second;
    row.waiting
      += ' ' + std::to_string(first + 100) + ' ' + std::to_string(now) + " 0 0";
    ++row.version;
  };
  jump(6 * minute_ms);
  ASSERT_EQ(rows.size(), 1U);
  EXPECT_EQ(chat_reminder{rows.begin()->second}.noted().size(), 1U);
}

TEST_F(reminder_feed_test, gives_up_only_the_user_whom_the_back_end_rejects) {
  say("ann@bad");
  jump(minute_ms);
  say();
  jump(6 * minute_ms);
  EXPECT_EQ(taken.size(), 1U);
  jump(71 * hour_ms);
  EXPECT_EQ(count(counter::webhook_unread_dropped), 0U);
  jump(2 * hour_ms);
  EXPECT_EQ(count(counter::webhook_unread_dropped), 1U);
  const auto before = requests;
  jump(25 * hour_ms);
  EXPECT_EQ(requests, before);
  EXPECT_TRUE(rows.empty());
}

TEST_F(reminder_feed_test, sends_less_after_status_413) {
  for (int n = 0; n < 5; ++n)
    say();
  body_bytes_max = 500;
  jump(6 * minute_ms);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(last_reported().size(), 1U);
  EXPECT_FALSE(taken[0]["chats"][0]["messages"][0].contains("payload"));
}

TEST_F(reminder_feed_test, divides_more_chats_than_a_request_takes) {
  for (std::size_t n = 0; n <= user_reminders::chats_max; ++n)
    say("a" + std::to_string(n) + "@ben");
  jump(6 * minute_ms);
  pass(1'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["chats"].size(), user_reminders::chats_max);
  EXPECT_EQ(taken[1]["chats"].size(), 1U);
}

TEST_F(reminder_feed_test, leaves_the_due_chats_to_the_leader) {
  say("ann@ben", 2);
  logs[1].led = false;
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 0U);
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(reminder_feed_test, reads_nothing_while_it_waits) {
  say();
  pass(15'000);
  queries = 0;
  pass(minute_ms);
  EXPECT_EQ(queries, 0U);
}

TEST_F(reminder_feed_test, reports_nothing_from_before_it_was_off) {
  say();
  pass(2'000);
  restart(std::make_unique<reminder_eraser>(services,
                                            logs_now(webhooks::hook::unread)));
  EXPECT_TRUE(tested->ended());
  EXPECT_TRUE(rows.empty());
  say();
  start();
  const auto fresh = say().stored.seq;
  jump(6 * minute_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(last_reported(), std::vector{fresh});
}

TEST_F(reminder_feed_test, reports_nothing_old_that_a_replica_applies_late) {
  logs[1].values.clear();
  const auto at_start = logs_now(webhooks::hook::unread);
  say();
  now += 1'000;
  start(at_start);
  const auto fresh = say().stored.seq;
  jump(6 * minute_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(last_reported(), std::vector{fresh});
}

} // namespace

} // namespace jindou::actors::reminders
