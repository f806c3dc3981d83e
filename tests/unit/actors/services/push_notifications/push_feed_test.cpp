#include "messages/chat/users/erasure_job.hpp"
#include "tests/unit/actors/services/push_notifications/push_feed_world.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <algorithm>
#include <deque>

namespace jindou::actors::device_push {

namespace {

using namespace std::chrono_literals;

class push_feed_test : public push_feed_world {};

TEST_F(push_feed_test, keeps_the_position_until_the_provider_has_responded) {
  response = hang;
  const auto index = say().index;
  pass(3'000);
  EXPECT_LT(position(), index);
  response = 500;
  start();
  pass(3'000);
  EXPECT_EQ(requests, 2U);
  EXPECT_GE(position(), index) << "a retry does not hold the position";
  response = 200;
  pass(10'000);
  EXPECT_EQ(taken.size(), 1U);
  EXPECT_EQ(reads_while_idle(), 0U);
  EXPECT_EQ(stats->waiting_bytes, 0U);
}

TEST_F(push_feed_test, sends_the_small_queries_of_a_large_check_together) {
  parallel_reads = 4;
  start();
  only_unmuted = {channel_type::person, "a110@ben"};
  std::deque<std::string> senders;
  for (int i = 0; i < 120; ++i) {
    const auto& from = senders.emplace_back("a" + std::to_string(i));
    say({channel_type::person, from + "@ben"}).stored.body.from_uid = from;
  }
  pass(3'000);
  ASSERT_EQ(fact_queries.size(), 3U);
  const auto first = fact_queries.front().first;
  const decltype(fact_queries) expected{
    {first, 50}, {first + 1, 50}, {first + 2, 20}};
  EXPECT_EQ(fact_queries, expected);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, drops_a_read_message_without_a_query) {
  connected = true;
  const auto& waiting = say();
  pass(1'000);
  mark_read(waiting);
  // This mark comes before the feed has read its message.
  const auto& fresh = say({channel_type::person, "ann@cem"});
  mark_read(fresh, "cem");
  pass(3'000);
  EXPECT_GE(position(), fresh.index) << "the delay is not over yet";
  EXPECT_EQ(stats->waiting_bytes, 0U);
  pass(20'000);
  EXPECT_EQ(queries, 0U);
  EXPECT_EQ(stats->count(skip_cause::read), 2U);
  EXPECT_EQ(events->find({.kind = "push", .cause = "read"}).total, 2U);
}

TEST_F(push_feed_test, pushes_what_a_mark_does_not_cover) {
  connected = true;
  const auto& older = say();
  const auto& newer = say();
  pass(1'000);
  mark_read(older);
  mark_read(newer, "ann");
  mark_read(say({channel_type::person, "ben@eve"}));
  pass(20'000);
  EXPECT_EQ(pushed(), texts{push_to("ben", newer)});
}

TEST_F(push_feed_test, names_no_erased_peer_in_the_event_of_a_read_message) {
  connected = true;
  const auto& x = say();
  pass(1'000);
  events->note_erasure(erasure_key("ann"));
  mark_read(x);
  pass(1'000);
  EXPECT_EQ(stats->count(skip_cause::read), 1U);
  EXPECT_EQ(events->find({}).total, 0U);
}

// An assignment makes a read ticket unread, and then announces it.
TEST_F(push_feed_test, rings_no_read_message_that_is_unread_again) {
  holds_facts = true;
  const auto& x = say();
  pass(200);
  mark_read(x);
  changes->add({{chat_change::kind::reading, x.channel, "ben"}});
  release_facts();
  pass(20'000);
  EXPECT_EQ(requests, 0U);
}

TEST_F(push_feed_test, needs_one_query_for_a_user_who_gets_no_push) {
  say({channel_type::person, "ann@eve"});
  pass(1'000);
  EXPECT_EQ(queries, 1U);
  marked_ms = now;
  say();
  pass(1'000);
  EXPECT_EQ(queries, 2U);
  EXPECT_EQ(stats->count(skip_cause::no_device), 1U);
  EXPECT_EQ(stats->count(skip_cause::read), 1U);
}

TEST_F(push_feed_test, sends_nothing_to_a_token_that_another_user_has_taken) {
  is_token_taken = true;
  say();
  pass(20'000);
  EXPECT_EQ(requests, 0U);
  EXPECT_EQ(stats->count(skip_cause::no_device), 1U);
}

TEST_F(push_feed_test, lets_only_other_users_pass_a_blocked_check) {
  parallel_reads = 4;
  start();
  holds_facts = true;
  const auto& blocked = say();
  pass(200);
  holds_facts = false;
  const auto& later = say({channel_type::person, "ben@ann"});
  const auto& other = say({channel_type::person, "ann@cem"});
  pass(3'000);
  EXPECT_EQ(pushed(), texts{push_to("cem", other)});
  EXPECT_LT(position(), blocked.index);
  EXPECT_EQ(settle(), "pushes that are due");
  release_facts();
  pass(3'000);
  EXPECT_EQ(pushed(), (texts{push_to("cem", other), push_to("ben", blocked),
                             push_to("ben", later)}));
  EXPECT_GE(position(), other.index);
}

TEST_F(push_feed_test, runs_a_check_for_each_applier_but_at_most_four) {
  for (const std::size_t appliers : {1, 2, 8}) {
    parallel_reads = appliers;
    start();
    holds_facts = true;
    for (int i = 0; i < 6; ++i) {
      say({channel_type::person, "ann@user" + std::to_string(i)});
      pass(200);
    }
    EXPECT_EQ(held_facts.size(), std::min<std::size_t>(appliers, 4));
    release_facts();
    pass(3'000);
  }
  EXPECT_EQ(stats->count(skip_cause::no_device), 18U);
}

TEST_F(push_feed_test, lets_no_retry_ring_after_a_newer_push_of_its_chat) {
  parallel_reads = 4;
  test::edit(services.config)->push.interval = 1s;
  start();
  response = 500;
  say();
  pass(2'000);
  response = 200;
  holds_facts = true;
  const auto& newer = say();
  pass(60'000);
  EXPECT_EQ(held_facts.size(), 1U);
  release_facts();
  pass(60'000);
  EXPECT_EQ(pushed(), texts{push_to("ben", newer)});
}

TEST_F(push_feed_test, corrects_a_push_whose_check_has_missed_a_change) {
  wants_updates = holds_facts = true;
  const auto chat = unread = say().channel;
  pass(200);
  changes->add(chat, "ben");
  pass(200);
  release_facts();
  pass(0);
  unread = {};
  pass(20'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["badge"], 1);
  EXPECT_EQ(taken[1]["badge"], 0);
}

TEST_F(push_feed_test, leaves_waiting_messages_to_the_next_leader) {
  connected = true;
  say();
  pass(4'900);
  logs[1].led = false;
  pass(5'000);
  EXPECT_EQ(requests, 0U);
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, holds_no_position_for_a_throttled_device) {
  response = 429;
  say();
  pass(1'000);
  const auto index = say({channel_type::person, "ben@ann"}).index;
  pass(3'000);
  EXPECT_GE(position(), index);
  response = 200;
  pass(80'000);
  EXPECT_EQ(taken.size(), 2U);
}

TEST_F(push_feed_test, sends_waiting_pushes_at_a_stop_and_repeats_none) {
  connected = true;
  say();
  pass(200);
  stop_and_start();
  EXPECT_EQ(taken.size(), 1U);
  pass(20'000);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, pushes_a_direct_message_while_groups_hang) {
  response = hang;
  const auto before = store(1, "").index;
  for (int i = 0; i < 99; ++i) {
    subscribers[std::to_string(i)] = {"ann", "ben"};
    say({channel_type::group, std::to_string(i)});
  }
  pass(31'000);
  EXPECT_GE(stats->late_ms.back(), 30'000);
  EXPECT_EQ(stats->check_late_ms, 0);
  response = 200;
  say();
  pass(2'000);
  EXPECT_EQ(taken.size(), 1U);
  EXPECT_LE(position(), before) << "the waiting pushes hold the position";
}

TEST_F(push_feed_test, starts_no_push_late_in_a_stop) {
  response = hang;
  for (int i = 0; i < 99; ++i)
    say({channel_type::person, "ben@" + std::to_string(i)});
  pass(200);
  stopping = true;
  pass(3'100);
  const auto started = requests;
  for (const auto& done : std::exchange(hanging, {}))
    done({200});
  pass(0);
  EXPECT_LT(started, 99U);
  EXPECT_EQ(requests, started);
  EXPECT_TRUE(tested->drained());
}

TEST_F(push_feed_test, leaves_a_push_to_the_next_start_if_its_check_fails) {
  store_error = errc::unavailable;
  say();
  pass(200);
  stop_and_start();
  store_error = errc::none;
  pass(2'000);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, rings_a_stream_once_across_restarts_and_no_other_again) {
  test::edit(services.config)->push.preview_on = true;
  const auto channel = begin_stream().channel;
  say();
  pass(3'000);
  start();
  pass(3'000);
  stop_and_start();
  pass(3'000);
  ASSERT_EQ(taken.size(), 1U);
  streams = test::one_stream(stream_status::closed, "At nine");
  changes->add(channel, "");
  pass(3'000);
  start();
  pass(90'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[1]["body"], "At nine");
  EXPECT_EQ(logs[1].values.at("device-push").find('+'), std::string::npos);
}

TEST_F(push_feed_test, rings_a_stream_on_a_locked_phone_that_looks_connected) {
  connected = true;
  for (const auto has_seen_end : {true, false}) {
    streams.clear();
    const auto channel = begin_stream().channel;
    marked_ms = now;
    pass(8'000);
    streams = test::one_stream(stream_status::closed, "At nine");
    changes->add(channel, "");
    marked_ms = has_seen_end ? now : marked_ms;
    pass(20'000);
    EXPECT_EQ(requests, has_seen_end ? 0U : 1U);
  }
}

TEST_F(push_feed_test, counts_no_reply_between_two_users_as_a_mention) {
  say().stored.body.payload = R"({"type":1,"reply":{"from_uid":"ben"}})";
  pass(1'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_FALSE(taken[0]["data"].contains("mention"));
}

TEST_F(push_feed_test, rings_a_silent_stream_after_a_minute) {
  begin_stream();
  pass(59'000);
  EXPECT_EQ(requests, 0U);
  pass(2'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, lowers_the_badge_after_a_throttle_and_writes_nothing) {
  wants_updates = true;
  const auto chat = unread = say().channel;
  pass(20'000);
  const auto entries = logs[1].entries.size();
  unread = {};
  response = 429;
  changes->add(chat, "ben");
  pass(30'000);
  EXPECT_EQ(requests, 2U);
  response = 200;
  pass(60'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["badge"], 1);
  EXPECT_EQ(taken[1]["badge"], 0);
  EXPECT_EQ(logs[1].entries.size(), entries);
}

TEST_F(push_feed_test, lets_no_badge_replace_the_alert_of_an_unread_chat) {
  wants_updates = true;
  for (const auto* still_unread : {"ben@cem", ""}) {
    const auto chat = unread = say().channel;
    pass(20'000);
    unread = {channel_type::person, still_unread};
    changes->add(chat, "ben");
    pass(20'000);
  }
  ASSERT_EQ(taken.size(), 4U);
  for (std::size_t i = 0; i < taken.size(); ++i)
    EXPECT_EQ(taken[i].contains("transient"), i == 1) << i;
}

TEST_F(push_feed_test, makes_no_query_for_a_mark_that_changes_no_badge) {
  wants_updates = true;
  const auto chat = say().channel;
  pass(20'000);
  queries = 0;
  for (const auto* uid : {"ann", "ben"})
    changes->add(chat, uid);
  pass(20'000);
  EXPECT_EQ(queries, 0U);
}

TEST_F(push_feed_test, gives_up_an_update_that_always_fails) {
  wants_updates = true;
  const auto chat = unread = say().channel;
  pass(1'000);
  unread = {};
  response = 500;
  changes->add(chat, "ben");
  pass(14'400'000);
  EXPECT_EQ(requests, 2U + shown_pushes::retries_max);
}

TEST(parked_entries_test, leave_the_position_readable_for_earlier_releases) {
  using webhooks::log_progress;
  const auto text = log_progress{.passed = 9, .parked = {3, 7}}.encode();
  EXPECT_EQ(text, "9@0+3+7");
  EXPECT_EQ(log_progress::decode(text, 9).encode(), text);
  EXPECT_EQ(log_progress::decode("9@0+0+3+10+x+4", 9).encode(), "9@0+3");
}

TEST_F(push_feed_test, ends_the_retries_after_an_hour) {
  response = 500;
  say();
  pass(7'200'000);
  EXPECT_LE(requests, 9U);
  EXPECT_EQ(stats->count(skip_cause::too_old), 1U);
}

TEST_F(push_feed_test, pushes_an_older_message_if_the_newest_is_gone) {
  connected = true;
  const auto older = say().stored.seq;
  auto& newer = say();
  pass(100);
  remove({&newer});
  pass(7'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["data"]["message_seq"], std::to_string(older));
}

TEST_F(push_feed_test, sends_nothing_while_the_store_cannot_be_read) {
  store_error = errc::unavailable;
  say();
  pass(30'000);
  EXPECT_EQ(requests, 0U);
  store_error = errc::none;
  pass(1'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, applies_reloaded_times_and_previews) {
  test::edit(services.config)->push.delay = 1s;
  test::edit(services.config)->push.interval = 2s;
  connected = true;
  say();
  pass(1'100);
  test::edit(services.config)->push.preview_on = true;
  say();
  pass(1'500);
  ASSERT_EQ(taken.size(), 1U);
  pass(600);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["body"], "New");
  EXPECT_EQ(taken[1]["body"], "hi");
}

TEST_F(push_feed_test, applies_reloaded_limit_of_members) {
  subscribers["team"] = {"ann", "ben"};
  for (const std::size_t most : {1, 2}) {
    test::edit(services.config)->push.members_max = most;
    say({channel_type::group, "team"});
    pass(200);
    EXPECT_EQ(requests, most - 1);
  }
}

TEST_F(push_feed_test, applies_reloaded_switch_for_reactions) {
  auto& own = say();
  own.stored.body.from_uid = "ben";
  for (const auto is_on : {false, true}) {
    test::edit(services.config)->push.reactions_on = is_on;
    react({own.channel, own.stored.seq, 0, "ann", "+"});
    pass(200);
    EXPECT_EQ(requests, is_on ? 1U : 0U);
  }
}

} // namespace

} // namespace jindou::actors::device_push
