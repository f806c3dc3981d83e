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

TEST(slow_test, shows_why_a_message_was_rejected) {
  auto x = message(1, 7);
  x.verdict = errc::denied;
  EXPECT_EQ(cell(slowest({x}, 1, now), 0, "state"), "denied");
}

} // namespace
} // namespace jindou::actors::inspection
