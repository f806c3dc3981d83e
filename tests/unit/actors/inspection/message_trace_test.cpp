#include "actors/inspection/trace_queries/message_trace.hpp"
#include "messages/basics/channel_id.hpp"
#include "tests/unit/actors/inspection/message_story.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <thread>

namespace jindou::test {
namespace {

struct message_trace_test : testing::Test, message_story {
  std::vector<message_trace> all() const {
    return message_traces{to.look(), 0, [](auto&) { return true; }}.all();
  }

  message_trace only() const {
    auto found = all();
    EXPECT_EQ(found.size(), 1u);
    return found.empty() ? message_trace{} : found.front();
  }
};

TEST_F(message_trace_test, names_the_stage_in_which_a_message_waits) {
  read(7, "n7");
  EXPECT_EQ(only().reached(), stage::user_queue);
  to.submitted(batch(7), actors::steady_us());
  EXPECT_EQ(only().reached(), stage::channel_queue);
  to.proposed(batch(7));
  EXPECT_EQ(only().reached(), stage::log);
  answer(7, 2'001);
  EXPECT_EQ(only().reached(), stage::push_queue);
  push(2'001, {});
  EXPECT_EQ(only().reached(), stage::count);
}

TEST_F(message_trace_test, records_sender_channel_and_ids) {
  read(7, "n7");
  answer(7, 2'001);
  auto x = only();
  EXPECT_EQ(x.from_uid, "u1");
  EXPECT_EQ(x.channel, (channel_key{2, "g1"}));
  EXPECT_EQ(x.client_msg_no, "n7");
  EXPECT_EQ(x.id, 2'001u);
  EXPECT_EQ(x.seq, 1u);
}

TEST_F(message_trace_test, names_a_person_channel_by_its_stored_id) {
  read(1, "n", "u2", channel_type::person);
  EXPECT_EQ(only().channel.id, person_channel_id("u1", "u2"));
}

TEST_F(message_trace_test, gives_each_stage_its_time) {
  message_trace x;
  x.began_us = 100;
  x.ended_us = {110, 130, 160, 200, 0, 250, 0, 0};
  EXPECT_EQ(x.took_us(stage::read), 10);
  EXPECT_EQ(x.took_us(stage::user_queue), 20);
  EXPECT_EQ(x.took_us(stage::permission), 30);
  EXPECT_EQ(x.took_us(stage::channel_queue), 40);
  EXPECT_EQ(x.took_us(stage::log), 0) << "was not stored";
  EXPECT_EQ(x.took_us(stage::apply), 50);
  EXPECT_EQ(x.took_us(stage::push_queue), 0);
  EXPECT_EQ(x.total_us(), 150);
}

TEST_F(message_trace_test, ends_with_a_rejection) {
  read(7, "n7");
  to.submitted(batch(7), actors::steady_us());
  answer(7, 2'001, errc::denied);
  EXPECT_EQ(only().reached(), stage::count);
  EXPECT_EQ(only().verdict, errc::denied);
}

TEST_F(message_trace_test, waits_for_the_slowest_connection) {
  accept(7, "n7", 2'001);
  push(2'001, {{5}, {6}});
  to.note(trace_event::written, 5);
  auto first = only().end_of(stage::write);
  while (actors::steady_us() <= first + 1)
    continue;
  to.note(trace_event::written, 6);
  EXPECT_GT(only().end_of(stage::write), first);
  EXPECT_GT(only().took_us(stage::write), 0);
}

TEST_F(message_trace_test, takes_the_first_write_of_any_thread) {
  accept(7, "n7", 2'001);
  push(2'001, {{5}});
  std::thread{[this] { to.note(trace_event::written, 5); }}.join();
  const auto first = only().end_of(stage::write);
  while (actors::steady_us() <= first + 1)
    continue;
  to.note(trace_event::written, 5);
  EXPECT_EQ(only().end_of(stage::write), first);
}

TEST_F(message_trace_test, separates_messages_with_the_same_client_seq) {
  accept(7, "first", 2'001);
  while (actors::steady_us() <= all().front().end_of(stage::apply))
    continue;
  accept(7, "second", 2'002);
  auto found = all();
  ASSERT_EQ(found.size(), 2u);
  EXPECT_EQ(found[0].id, 2'001u);
  EXPECT_EQ(found[1].id, 2'002u);
}

TEST_F(message_trace_test, ends_each_of_several_open_sends_with_one_seq) {
  read(7, "first");
  read(7, "second");
  to.submitted(batch(7), actors::steady_us());
  to.submitted(batch(7), actors::steady_us());
  std::thread{[this] { answer(7, 2'001); }}.join();
  EXPECT_EQ(all().at(0).id, 2'001u);
  EXPECT_EQ(all().at(1).reached(), stage::channel_queue);
  const auto before = actors::steady_us();
  while (actors::steady_us() == before)
    continue;
  answer(7, 2'002);
  EXPECT_EQ(all().at(0).id, 2'001u);
  EXPECT_EQ(all().at(1).id, 2'002u);
}

TEST_F(message_trace_test, separates_two_chats_with_the_same_client_seq) {
  read(7, "n");
  read(7, "n", "g2");
  answer(7, 2'002);
  EXPECT_FALSE(
    (message_traces{to.look(), {2, "g1"}}.all().at(0).is_answered()));
  EXPECT_EQ((message_traces{to.look(), {2, "g2"}}.all().at(0).id), 2'002u);
}

TEST_F(message_trace_test, separates_http_messages_with_the_same_number) {
  auto first = batch(0, 2'001);
  first.from = nullptr;
  first.items.front().client_msg_no = "key";
  auto second = first;
  second.channel.id = "g2";
  second.items.front().message_id = 2'002;
  to.read_over_http(first);
  to.read_over_http(second);
  to.answered_over_http(second, errc::none);
  EXPECT_FALSE(
    (message_traces{to.look(), {2, "g1"}}.all().at(0).is_answered()));
  to.answered_over_http(first, errc::none);
  EXPECT_EQ(all().at(0).id, 2'001u);
  EXPECT_EQ(all().at(1).id, 2'002u);
}

TEST_F(message_trace_test, does_not_list_read_marks_as_a_message) {
  read(7, "marks");
  read(8, "message");
  wire::send_frame marks;
  marks.client_seq = 7;
  marks.channel_id = "g1";
  marks.channel_type = channel_type::group;
  to.took_marks(sender->id(), marks);
  EXPECT_EQ(only().client_msg_no, "message");
  const message_traces found{to.look(), {2, "g1"}};
  EXPECT_EQ(found.size(), 1u);
  EXPECT_EQ(found.slowest(9, actors::steady_us()).size(), 1u);
}

TEST_F(message_trace_test, does_not_wait_for_a_connection_that_is_closing) {
  accept(7, "n7", 2'001);
  push(2'001, {{5, traces::push::gone}});
  const auto pushed = only().end_of(stage::write);
  while (actors::steady_us() <= pushed)
    continue;
  to.note(trace_event::closed, 5, "u2");
  EXPECT_EQ(only().end_of(stage::write), pushed);
}

TEST_F(message_trace_test, joins_many_messages_of_which_some_reuse_a_seq) {
  for (std::uint32_t i = 0; i < 3'000; ++i) {
    const auto before = actors::steady_us();
    while (actors::steady_us() == before)
      continue;
    accept(i % 2 == 0 ? i : i % 6, std::to_string(i), 5'000 + i);
    push(5'000 + i, {});
  }
  const auto found = all();
  ASSERT_EQ(found.size(), 3'000u);
  for (const auto& x : found) {
    ASSERT_EQ(x.client_msg_no, std::to_string(x.id - 5'000));
    ASSERT_EQ(x.reached(), stage::count);
  }
}

TEST_F(message_trace_test, selects_by_channel_and_by_id) {
  read(1, "a", "u2", channel_type::person);
  read(2, "b", "2", channel_type::person);
  read(3, "c", "u2", channel_type::person);
  answer(3, 2'003);
  const message_traces chat{
    to.look(), {channel_type::person, person_channel_id("u1", "u2")}};
  EXPECT_EQ(chat.size(), 2u);
  ASSERT_EQ(chat.with_id(2'003).size(), 1u);
  EXPECT_EQ(chat.with_id(2'003).front().client_msg_no, "c");
}

TEST_F(message_trace_test, ranks_a_waiting_message_by_its_age) {
  accept(1, "before", 2'001);
  read(2, "waiting");
  accept(3, "after", 2'003);
  const auto found = message_traces{to.look(), {2, "g1"}}.slowest(
    1, actors::steady_us() + 3'600'000'000);
  ASSERT_EQ(found.size(), 1u);
  EXPECT_EQ(found.front().client_msg_no, "waiting");
}

TEST_F(message_trace_test, follows_a_message_over_http) {
  auto x = batch(0);
  x.from = nullptr;
  x.items.front().client_msg_no = "http-1";
  to.read_over_http(x);
  EXPECT_EQ(only().reached(), stage::channel_queue);
  to.proposed(x);
  x.items.front().message_id = 2'003;
  to.answered_over_http(x, errc::none);
  EXPECT_EQ(only().id, 2'003u);
  EXPECT_TRUE(only().over_http);
}

TEST_F(message_trace_test, calls_a_full_queue_by_its_name_over_http) {
  auto x = batch(0);
  x.from = nullptr;
  x.items.front().client_msg_no = "http-1";
  to.read_over_http(x);
  to.answered_over_http(x, errc::busy);
  EXPECT_EQ(only().verdict, errc::busy);
}

TEST_F(message_trace_test, never_remembers_a_payload) {
  accept(7, "n7", 2'001);
  push(2'001, {{5}});
  std::string memory;
  to.look().for_each([&](const actors::trace& x) {
    memory.append(reinterpret_cast<const char*>(x.words.data()),
                  x.words.size_bytes());
  });
  EXPECT_NE(memory.find("n7"), std::string::npos);
  EXPECT_EQ(memory.find("secret"), std::string::npos);
}

TEST_F(message_trace_test, truncates_long_names) {
  std::string name(1'000, 'x');
  read(1, name, name);
  EXPECT_EQ(only().client_msg_no.size(), actors::traced_name_bytes);
  EXPECT_EQ(only().channel.id, std::string(actors::traced_name_bytes, 'x'));
}

} // namespace
} // namespace jindou::test
