#include "actors/inspection/port/merged_why.hpp"
#include "actors/inspection/trace_queries/webhook_story.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

struct merged_why_test : testing::Test {
  static node_answer says(const char* answer, const char* about = "receiver",
                          const char* seq = "1") {
    node_answer res;
    res.said.facts = {{"answer", answer}, {"about", about}, {"seq", seq}};
    return res;
  }

  static std::string merge(const node_answer& a, const node_answer& b,
                           bool whole = true) {
    const auto x = merged_why({a, b}, {}, whole);
    EXPECT_EQ(fact_in(merged_why({b, a}, {}, whole), "answer"),
              fact_in(x, "answer"));
    const auto because = fact_in(x, "unknown_because");
    return fact_in(x, "answer") + (because.empty() ? "" : ": " + because);
  }

  const node_answer silent{2, ended(outcome::failed, "not linked"), true};
  const node_answer not_found = says("no such message", "message", "");
};

TEST_F(merged_why_test, takes_the_node_that_knows_most) {
  EXPECT_EQ(merge(says("off line"), says("acknowledged")), "acknowledged");
  EXPECT_EQ(merge(says("off line"), says("slow reader")), "slow reader");
  EXPECT_EQ(merge(not_found, says("refused", "sender", "")), "refused");
  EXPECT_EQ(merge(not_found, not_found), "no such message");
  EXPECT_EQ(merge(says("not remembered"), says("refused", "sender", "")),
            "not remembered");
}

TEST_F(merged_why_test, denies_no_delivery_without_every_node) {
  for (const auto* x :
       {"off line", "banned", "removed since", "tries used up"}) {
    EXPECT_EQ(merge(says(x), silent), "not remembered: silent");
    EXPECT_EQ(merge(says(x), says("not remembered")), "not remembered: traces");
    EXPECT_EQ(merge(says(x), not_found), "not remembered: traces");
    EXPECT_EQ(merge(says(x), says(x), false), "not remembered: one_node");
  }
  EXPECT_EQ(merge(not_found, silent), "not remembered: silent");
}

TEST_F(merged_why_test, takes_the_webhook_from_the_node_that_retries_it) {
  skipped_report report;
  report.retried = skipped_message{7, {2, "g1"}, 1, 5, 500, "status 500"};
  auto leader = says("off line");
  add_webhook_story(leader.said, report, 1);
  const auto x = merged_why({leader, says("acknowledged"), leader}, {}, true);
  EXPECT_EQ(fact_in(x, "answer"), "acknowledged");
  EXPECT_EQ(fact_in(x, "webhook"), "retried");
  EXPECT_EQ(fact_in(x, "webhook_status"), "500");
  EXPECT_EQ(x.notes, leader.said.notes);
}

TEST_F(merged_why_test, says_what_the_webhook_does_with_each_message) {
  skipped_report report;
  report.retried = skipped_message{7, {2, "g1"}, 2, 5, 0, "timeout"};
  const auto story = [&report](message_seq seq) {
    table x;
    add_webhook_story(x, report, seq);
    return fact_in(x, "webhook") + "," + fact_in(x, "webhook_status") + ","
           + fact_in(x, "webhook_waits_for");
  };
  EXPECT_EQ(story(1), ",,");
  EXPECT_EQ(story(2), "retried,,");
  EXPECT_EQ(story(3), "waiting,,2");
  report.messages.push_back({7, {2, "g1"}, 2, 6, 400});
  EXPECT_EQ(story(2), "skipped,400,");
}

TEST_F(merged_why_test, keeps_what_one_node_can_prove) {
  for (const auto* x :
       {"acknowledged", "deleted", "marked as read", "not a member then"})
    EXPECT_EQ(merge(says(x), silent), x);
  EXPECT_EQ(merge(says("set aside", "sender", ""), silent), "set aside");
}

} // namespace
} // namespace jindou::actors::inspection
