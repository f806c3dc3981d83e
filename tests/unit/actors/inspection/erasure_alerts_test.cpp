#include "actors/chat/users/inspection/erasure_alerts.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

std::string_view erasure_cause_in(const erasure_facts& x) {
  const auto* why = erasure_obstacle_in(x);
  return why == nullptr ? "" : why->cause;
}

} // namespace

TEST(erasure_alerts_test, name_each_cause_only_while_a_job_waits) {
  using std::chrono::minutes;
  const std::vector<std::pair<std::string_view, erasure_facts>> cases{
    {"disk_full", {.disk_is_full = true, .steps_fail = true}},
    {"corrupt_group", {.has_corrupt_group = true, .lacks_leader = true}},
    {"absent_member", {.lacks_leader = true, .lacks_member = true}},
    {"no_leader", {.lacks_leader = true, .steps_fail = true}},
    {"failing_step", {.steps_fail = true}},
    {"retention_held", {.retention_is_held = true, .store_lag = minutes{1}}},
    {"search_index", {.search_lag = minutes{1}}},
    {"backlog", {.store_lag = minutes{61}}},
    {"", {.retention_is_held = true}},
    {"", {.blocked_checkpoints = 2, .store_lag = minutes{59}}}};
  for (auto [cause, facts] : cases) {
    EXPECT_EQ(erasure_cause_in(facts), "") << cause;
    facts.jobs = 1;
    EXPECT_EQ(erasure_cause_in(facts), cause);
  }
}

TEST(erasure_alerts_test, name_a_reader_after_a_minute_also_without_a_job) {
  const auto broken = erasure_alerts({.blocked_checkpoints = 3});
  alert_book book;
  EXPECT_TRUE(book.note(broken, 0).begun.empty());
  const auto begun = book.note(broken, 60'000).begun;
  ASSERT_EQ(begun.size(), 1U);
  EXPECT_TRUE(begun[0].text.starts_with(
    "an erasure cannot finish, because a read transaction"));
  EXPECT_EQ(book.note(erasure_alerts({}), 61'000).ended.size(), 1U);
}

} // namespace jindou::actors::inspection
