#include "actors/inspection/alerts/alert_feed.hpp"
#include "actors/inspection/alerts/disk_alerts.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

namespace {

class alert_feed_test : public ::testing::Test {
protected:
  /// Describes the message that is due a minute later, and accepts it.
  std::string told(const std::vector<alert>& active) {
    now += 60'000;
    const auto x = feed.next(active, now);
    feed.accepted(now);
    if (!x)
      return "nothing";
    std::string res = x->started ? "started " : "";
    for (const auto& one : x->begun)
      res += '+' + one.what;
    for (const auto& one : x->ended)
      res += '-' + one.what;
    return res;
  }

  alert_feed feed;
  std::int64_t now = 0;
  alert a{"Rule", "a", "a \"reason\"", 7};
  alert b{"Rule", "b", "another reason"};
};

} // namespace

TEST_F(alert_feed_test, tells_the_start_and_each_change_once) {
  EXPECT_EQ(told({}), "started ");
  EXPECT_EQ(told({}), "nothing");
  EXPECT_EQ(told({a}), "+a");
  a.text = "a newer value";
  EXPECT_EQ(told({a}), "nothing");
  EXPECT_EQ(told({b}), "+b-a");
  EXPECT_EQ(told({}), "-b");
}

TEST_F(alert_feed_test, sends_one_message_at_a_time_with_a_pause) {
  EXPECT_TRUE(feed.next({}, 0));
  EXPECT_FALSE(feed.next({a}, 9'000));
  feed.accepted(9'000);
  EXPECT_FALSE(feed.next({a}, 11'999));
  EXPECT_TRUE(feed.next({a}, 12'000));
}

TEST_F(alert_feed_test, retries_with_the_alerts_that_are_active_by_then) {
  EXPECT_TRUE(feed.next({a}, now));
  for (const auto wait : {3'000, 6'000, 12'000, 24'000, 48'000, 60'000}) {
    feed.failed(now);
    now += wait;
    EXPECT_FALSE(feed.next({a}, now - 1));
    EXPECT_TRUE(feed.next({a}, now));
  }
  feed.failed(now);
  EXPECT_TRUE(feed.is_failing());
  EXPECT_EQ(told({b}), "started +b");
  EXPECT_FALSE(feed.is_failing());
}

TEST_F(alert_feed_test, splits_many_changes_into_several_messages) {
  std::vector<alert> all;
  for (const auto* what : {"1", "2", "3", "4", "5", "6"})
    all.push_back({"Rule", what, ""});
  EXPECT_EQ(told(all), "started +1+2+3+4+5");
  EXPECT_EQ(told(all), "+6");
  EXPECT_EQ(told({a}), "+a-1-2-3-4");
  EXPECT_EQ(told({a}), "-5-6");
}

TEST_F(alert_feed_test, writes_each_format) {
  const alert_origin from{2, "im"};
  EXPECT_EQ(
    alert_body({false, {}, {a}}, from, "json"),
    R"j({"text":"jindou node 2 on im:\nEnded: Rule (a)","node":2,"host":"im",)j"
    R"("started":false,"begun":[],"ended":[{"alert":"Rule","what":"a",)"
    R"("why":"a \"reason\"","since_ms":7}]})");
  const std::string text = R"("jindou node 2 on im has started.")";
  EXPECT_EQ(alert_body({true}, from, "slack"), R"({"text":)" + text + '}');
  EXPECT_EQ(alert_body({true}, from, "dingtalk"),
            R"({"msgtype":"text","text":{"content":)" + text + "}}");
  EXPECT_EQ(alert_body({true}, from, "feishu"),
            R"({"msg_type":"text","content":{"text":)" + text + "}}");
}

TEST(disk_alerts_test, begins_a_tenth_of_the_disk_before_the_rejections) {
  constexpr std::uint64_t one_gib = 1 << 30;
  EXPECT_TRUE(filling_disk(6 * one_gib, 2 * one_gib, 40 * one_gib).empty());
  const auto found = filling_disk(6 * one_gib - 1, 2 * one_gib, 40 * one_gib);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].text,
            "the disk of the store has 6143 MiB free (threshold: 6144 MiB). "
            "The node rejects messages below 2048 MiB");
  EXPECT_EQ(disk_alert_threshold(0, 4'000 * one_gib), 10 * one_gib);
}

} // namespace jindou::actors::inspection
