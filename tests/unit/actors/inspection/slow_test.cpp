#include "actors/inspection/trace_queries/slow.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

message_trace message(std::int64_t log_us, message_id id) {
  message_trace x;
  x.from_uid = "u1";
  x.channel = {2, "g1"};
  x.id = id;
  x.began_us = 1'000;
  x.ended_us = {1'010, 1'020, 1'030, 1'040, 1'040 + log_us};
  x.end_of(stage::apply) = 1'050 + log_us;
  return x;
}

std::string cell(const table& x, std::size_t at, std::string_view name) {
  for (std::size_t i = 0; i < x.columns.size(); ++i)
    if (x.columns[i].name == name)
      return x.rows.at(at).at(i);
  return "no such column";
}

const clock_pair now{2'000'000, 1'700'000'000'000};

TEST(slow_test, begins_with_the_slowest_and_names_its_stages) {
  auto res = slowest({message(5, 1), message(900, 2), message(70, 3)}, 2, now);
  ASSERT_EQ(res.rows.size(), 2u);
  EXPECT_EQ(res.total, 3u);
  EXPECT_EQ(cell(res, 0, "message_id"), "2");
  EXPECT_EQ(cell(res, 0, "log"), "900000") << "nanoseconds";
  EXPECT_EQ(cell(res, 0, "total"), "950000");
  EXPECT_EQ(cell(res, 0, "channel"), "g1/2");
  EXPECT_EQ(cell(res, 0, "state"), "done");
  EXPECT_EQ(cell(res, 1, "message_id"), "3");
}

TEST(slow_test, counts_what_still_waits_up_to_now) {
  auto stuck = message(0, 0);
  stuck.end_of(stage::log) = stuck.end_of(stage::apply) = 0;
  auto res = slowest({message(900, 2), stuck}, 5, now);
  EXPECT_EQ(cell(res, 0, "state"), "in log");
  EXPECT_EQ(cell(res, 0, "log"), "1998960000");
  EXPECT_EQ(cell(res, 0, "message_id"), "");
}

TEST(slow_test, lists_a_stream_event_with_its_wait_for_the_channel) {
  stream_trace x{{2, "g1"}, "bot", "stream.delta", "main", 9};
  x.began_us = 1'000;
  x.found_us = 1'010;
  x.proposed_us = 501'010;
  x.ended_us = 501'050;
  const auto res = slowest({message(900, 2), stages_of(x)}, 5, now);
  EXPECT_EQ(cell(res, 0, "message_id"), "9");
  EXPECT_EQ(cell(res, 0, "state"), "stream event");
  EXPECT_EQ(cell(res, 0, "total"), "500050000");
  EXPECT_EQ(cell(res, 0, "channel_queue"), "500000000");
  EXPECT_EQ(cell(res, 0, "log"), "40000");
  x.verdict = errc::denied;
  EXPECT_EQ(state_of(stages_of(x)), "stream event: denied");
}

TEST(slow_test, shows_why_a_message_was_rejected) {
  auto x = message(1, 7);
  x.verdict = errc::denied;
  EXPECT_EQ(cell(slowest({x}, 1, now), 0, "state"), "denied");
}

} // namespace
} // namespace jindou::actors::inspection
