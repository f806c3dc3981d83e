#include "actors/chat/push/service/push_attempts.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <gtest/gtest.h>

#include <deque>

namespace jindou::actors::device_push {

namespace {

using providers::action;

class push_attempts_test : public testing::Test {
protected:
  push_attempts_test() {
    feeds.now_ms = feeds.steady_ms = [this] { return now_ms; };
    feeds.run = [](const std::function<void()>& f) { f(); };
    feeds.post
      = [this](auto, const auto&, const auto& done) { posts.push_back(done); };
    services.send = [this](const providers::push_job& job, const auto& done) {
      jobs.push_back(job);
      open.push_back(done);
    };
  }

  void start(chat_push x, const std::string& device = "a",
             push_provider provider = push_provider::apns) {
    attempts.start(
      std::move(x),
      {{.uid = "ben", .id = device, .provider = provider, .fallback = "New"}},
      {});
  }

  static chat_push message(message_seq seq) {
    return {"ben", test::pushed_group, {test::waiting_message(seq)}};
  }

  static chat_push mention(message_seq seq) {
    return {"ben", test::pushed_group, {test::waiting_mention(seq)}};
  }

  /// Starts pushes to further devices until one of them must wait.
  void fill(const chat_push& x) {
    for (auto before = attempts.waiting_bytes();
         attempts.waiting_bytes() == before;)
      start(x, std::to_string(++devices));
  }

  /// Makes one attempt a minute for 6 minutes, for these users in turn. Returns
  /// the time that the alert sees.
  std::int64_t failing_ms_after(const std::vector<std::string>& uids,
                                const providers::outcome& got) {
    for (std::size_t n = 0; n <= 6; ++n) {
      now_ms += 60'000;
      auto x = message(1);
      x.uid = uids[n % uids.size()];
      start(x, std::to_string(++devices), push_provider::webpush);
      respond(got);
    }
    return services.stats->service_failing_ms(push_provider::webpush, now_ms);
  }

  void respond(const providers::outcome& x) {
    const auto done = open.front();
    open.pop_front();
    done(x);
  }

  std::vector<chat_push> due_at(std::int64_t ms) {
    now_ms = ms;
    return attempts.take_due(50);
  }

  std::int64_t now_ms = 0;
  unsigned devices = 0;
  std::vector<providers::push_job> jobs;
  std::deque<providers::outcome_fun> open;
  std::vector<outbound::response_fun> posts;
  webhooks::feed_services feeds;
  push_services services{{}, feeds};
  shown_pushes shown;
  push_attempts attempts{services, shown};
};

TEST_F(push_attempts_test, retries_after_the_delay_and_counts_the_attempts) {
  start(message(1));
  EXPECT_EQ(jobs.at(0).what.body, "New");
  respond({action::retry, 10'000, 500});
  EXPECT_TRUE(due_at(9'999).empty());
  start(due_at(10'000).at(0));
  EXPECT_EQ(jobs.at(1).retries, 1U);
  respond({action::renew, 0, 403});
  start(due_at(10'000).at(0));
  EXPECT_TRUE(jobs.at(2).after_renewal);
  respond({action::drop, 0, 403});
  EXPECT_EQ(attempts.waiting_bytes(), 0U);
  EXPECT_TRUE(attempts.is_idle());
}

TEST_F(push_attempts_test, does_not_repeat_a_push_after_a_newer_one) {
  start(message(1));
  respond({action::retry, 10'000, 500});
  start(message(2));
  respond({action::done, 0, 200});
  EXPECT_TRUE(due_at(10'000).empty());
}

TEST_F(push_attempts_test, repeats_a_mention_after_newer_small_talk) {
  start({"ben", test::pushed_group, {test::waiting_mention(1)}});
  respond({action::retry, 10'000, 500});
  start(message(2));
  respond({action::done, 0, 200});
  EXPECT_EQ(test::pushed_ranges(due_at(10'000).at(0).all), "1");
}

TEST_F(push_attempts_test, lets_new_pushes_wait_for_retry_after) {
  start(message(1));
  respond({action::retry, 60'000, 429, "", true});
  start(message(2));
  EXPECT_EQ(jobs.size(), 1U);
  EXPECT_TRUE(due_at(59'999).empty());
  EXPECT_EQ(test::pushed_ranges(due_at(60'000).at(0).all), "1-2");
}

TEST_F(push_attempts_test, skips_a_device_until_its_rest_ends) {
  start(message(1));
  respond({action::rest, 3'600'000, 400});
  now_ms = 3'599'999;
  start(message(2));
  EXPECT_EQ(services.stats->count(skip_cause::resting), 1U);
  now_ms = 3'600'000;
  start(message(3));
  EXPECT_EQ(jobs.size(), 2U);
}

TEST_F(push_attempts_test, postpones_the_61st_push_of_a_minute) {
  for (message_seq i = 1; i <= 61; ++i)
    start(message(i));
  EXPECT_EQ(jobs.size(), 60U);
  EXPECT_TRUE(due_at(59'999).empty());
  EXPECT_EQ(due_at(60'000).size(), 1U);
}

TEST_F(push_attempts_test, checks_no_push_of_a_device_that_is_at_its_limit) {
  for (message_seq i = 1; i <= 200; ++i) {
    now_ms = i == 1 ? 0 : 1'000;
    auto x = message(i);
    x.channel.id = std::to_string(i);
    start(std::move(x));
  }
  start(due_at(60'000).at(0));
  EXPECT_TRUE(due_at(60'000).empty());
  EXPECT_FALSE(due_at(61'000).empty());
}

TEST_F(push_attempts_test, repeats_a_message_after_a_newer_reaction) {
  start(message(1));
  respond({action::retry, 10'000, 500});
  start({"ben", test::pushed_group, {test::waiting_reaction(2)}});
  respond({action::retry, 10'000, 500});
  EXPECT_EQ(test::pushed_ranges(due_at(10'000).at(0).all), "1");
}

TEST_F(push_attempts_test, queues_only_the_pushes_of_a_provider_that_hangs) {
  fill(message(1));
  const auto running = jobs.size();
  start(message(1), "other", push_provider::fcm);
  EXPECT_EQ(jobs.size(), running + 1);
  EXPECT_TRUE(due_at(40).empty());
  EXPECT_EQ(attempts.late_ms(push_provider::apns), 40);
  respond({action::done, 0, 200});
  EXPECT_EQ(due_at(40).size(), 1U);
}

TEST_F(push_attempts_test, starts_a_mention_at_once_and_no_older_push_later) {
  fill(message(1));
  const auto running = jobs.size();
  start(mention(2), std::to_string(devices));
  EXPECT_EQ(jobs.size(), running + 1);
  EXPECT_EQ(attempts.waiting_bytes(), 0U);
}

TEST_F(push_attempts_test, gives_groups_every_fourth_free_request) {
  fill(mention(1));
  for (const auto* device : {"a", "b", "c"})
    start(message(1), device);
  for (const auto* device : {"2", "3", "4", "5"})
    start(mention(1), std::string{"m"} + device);
  std::string order;
  for (int i = 0; i < 8; ++i) {
    respond({action::done, 0, 200});
    start(mention(1), "new" + std::to_string(i));
    const auto next = due_at(i).at(0);
    order += next.goes_first() ? "-" : next.device;
    start(next, next.device);
  }
  EXPECT_EQ(order, "---a---b");
}

TEST_F(push_attempts_test, lets_a_busy_chat_keep_its_place_in_the_queue) {
  fill(message(1));
  now_ms = 10;
  start(message(1), "later");
  now_ms = 20;
  start(message(2), std::to_string(devices));
  respond({action::done, 0, 200});
  EXPECT_EQ(test::pushed_ranges(due_at(20).at(0).all), "1-2");
}

TEST_F(push_attempts_test, raises_no_alert_for_the_devices_of_one_user) {
  for (const auto next : {action::drop, action::rest, action::retry})
    EXPECT_EQ(failing_ms_after({"rex"}, {.next = next, .is_unreachable = true}),
              0);
  EXPECT_GT(services.stats->failing_ms(push_provider::webpush, now_ms), 0);
  EXPECT_GE(failing_ms_after({"ann", "ben"}, {action::rest}), 300'000);
  EXPECT_EQ(failing_ms_after({"ann"}, {action::done}), 0);
}

TEST_F(push_attempts_test, alerts_of_an_outage_with_a_single_user) {
  EXPECT_GE(failing_ms_after({"ann"}, {.concerns_all = true}), 300'000);
  failing_ms_after({"ann"}, {action::done});
  EXPECT_GE(failing_ms_after({"ann"}, {.is_unreachable = true}), 300'000)
    << "the host has worked";
}

TEST_F(push_attempts_test, is_late_only_if_a_second_user_waits) {
  fill(message(1));
  start(message(1), "more");
  now_ms = 40'000;
  EXPECT_EQ(attempts.service_late_ms(push_provider::apns), 0);
  auto other = message(1);
  other.uid = "cat";
  start(other, "other");
  now_ms = 70'000;
  EXPECT_EQ(attempts.service_late_ms(push_provider::apns), 30'000);
  EXPECT_EQ(attempts.late_ms(push_provider::apns), 70'000);
}

TEST_F(push_attempts_test, keeps_a_device_if_the_webhook_is_set_up_wrongly) {
  for (const unsigned status : {404, 403, 503}) {
    start(message(1), "a", push_provider::webhook);
    posts.back()({status});
  }
  const auto& stats = *services.stats;
  EXPECT_EQ(stats.count(push_provider::webhook, push_result::dropped), 2U);
  EXPECT_EQ(due_at(12'500).size(), 1U);
}

} // namespace

} // namespace jindou::actors::device_push
