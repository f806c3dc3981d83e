#include "tests/unit/actors/services/reminders/reminder_world.hpp"

#include <map>

// Tests how many requests a back end gets, and which failures raise an alert.

namespace jindou::actors::reminders {

namespace {

class reminder_load_test : public reminder_world {
protected:
  static constexpr std::int64_t timeout_ms = 10'000;

  /// Runs a back end whose handler takes `handler_ms`. Like a real one, it also
  /// handles a request after its timeout.
  void serve(std::int64_t ms, std::size_t workers, std::int64_t handler_ms) {
    status = hang;
    std::vector<std::int64_t> free_ms(workers, now);
    for (const auto end = now + ms; now < end; pass(100)) {
      for (auto& done : std::exchange(hanging, {})) {
        auto& worker = *std::ranges::min_element(free_ms);
        worker = std::max(worker, now) + handler_ms;
        const auto is_late = worker > now + timeout_ms;
        open.emplace(std::min(worker, now + timeout_ms), [done, is_late] {
          done({.status = is_late ? 0U : 200U, .timed_out = is_late});
        });
      }
      most_open = std::max(most_open, open.size());
      while (!open.empty() && open.begin()->first <= now)
        open.extract(open.begin()).mapped()();
      most_lag_ms = std::max(most_lag_ms, service_lag_ms());
    }
  }

  /// Sends a message to each of `count` users, and waits until they are due.
  void write_to(const std::string& chat_prefix, int count) {
    for (int n = 0; n < count; ++n)
      say(chat_prefix + std::to_string(n));
    jump((5 * minute_ms) - 1'000);
  }

  /// Returns the highest lag that the alert sees in that time.
  std::int64_t watch(std::int64_t ms) {
    std::int64_t res = 0;
    for (const auto end = now + ms; now < end; pass(1'000))
      res = std::max(res, service_lag_ms());
    return res;
  }

  std::int64_t service_lag_ms() const {
    return tested->backlog().service_lag_ms();
  }

  std::multimap<std::int64_t, std::function<void()>> open;
  std::size_t most_open = 0;
  std::int64_t most_lag_ms = 0;
};

TEST_F(reminder_load_test, does_not_overrun_one_worker_and_speeds_up_again) {
  write_to("tess@pupil", 30);
  serve(2 * minute_ms, 1, 2'000);
  EXPECT_EQ(count(counter::webhook_unread_sent), 30U);
  EXPECT_LE(requests, 34U);
  most_open = 0;
  write_to("tess@parent", 30);
  serve(20'000, 100, 2'000);
  EXPECT_EQ(count(counter::webhook_unread_sent), 60U);
  EXPECT_EQ(most_open, 8U);
}

TEST_F(reminder_load_test, sends_one_at_a_time_while_all_time_out) {
  write_to("tess@pupil", 30);
  serve(15'000, 100, hour_ms);
  const auto before = requests;
  serve(minute_ms, 100, hour_ms);
  EXPECT_LE(requests - before, 6U);
  EXPECT_GT(most_lag_ms, minute_ms);
}

TEST_F(reminder_load_test, lets_others_pass_the_invented_uids_of_one_user) {
  is_invented = [](const auto& uid) { return uid.starts_with("ghost"); };
  for (int n = 0; n < 100; ++n)
    say("rex@ghost" + std::to_string(n));
  jump(30'000);
  say();
  jump((4 * minute_ms) + 29'000);
  serve(45'000, 1, 1'000);
  EXPECT_EQ(std::ranges::count_if(
              attempts, [](const json& x) { return x["uid"] == "ben"; }),
            1);
  serve(minute_ms, 1, 1'000);
  EXPECT_LT(most_lag_ms, minute_ms);
}

TEST_F(reminder_load_test, alerts_if_real_users_wait_for_a_slow_back_end) {
  write_to("tess@pupil", 100);
  serve(80'000, 1, 1'000);
  EXPECT_GT(most_lag_ms, minute_ms);
}

TEST_F(reminder_load_test, raises_no_alert_for_the_invented_uids_of_one_user) {
  write_to("rex@bad", 30);
  EXPECT_LT(watch(2 * minute_ms), minute_ms);
  EXPECT_GT(tested->backlog().lag_ms, minute_ms);
  jump(73 * hour_ms);
  EXPECT_EQ(count(counter::webhook_unread_dropped), 30U);
  EXPECT_EQ(count(counter::webhook_service_losses), 0U);
}

TEST_F(reminder_load_test, raises_no_alert_for_one_receiver_of_many_senders) {
  is_invented = [](const auto&) { return false; };
  for (const auto* chat : {"amy@bad", "ann@bad"})
    say(chat);
  jump(5 * minute_ms);
  EXPECT_LT(watch(2 * minute_ms), minute_ms);
}

TEST_F(reminder_load_test, takes_any_failure_as_own_if_others_are_accepted) {
  is_invented = [](const auto&) { return false; };
  status_of_bad = 503;
  for (int n = 0; n < 20; ++n)
    say("rex@bad" + std::to_string(n));
  jump(10'000);
  say();
  jump((5 * minute_ms) - 11'000);
  EXPECT_LT(watch(3 * minute_ms), minute_ms);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(reminder_load_test, alerts_of_an_outage_with_a_single_reminder) {
  for (const unsigned failure : {0, 401, 503}) {
    status = failure;
    write_to("rex@user" + std::to_string(failure), 1);
    EXPECT_GT(watch(65'000), minute_ms) << failure;
    status = 200;
    pass(minute_ms);
    EXPECT_EQ(service_lag_ms(), 0);
  }
}

TEST_F(reminder_load_test, alerts_if_two_users_fail_beside_invented_uids) {
  write_to("rex@bad", 30);
  status = 500;
  write_to("tess@pupil", 2);
  EXPECT_GT(watch(65'000), minute_ms);
  jump(73 * hour_ms);
  EXPECT_GT(count(counter::webhook_service_losses), 0U);
}

TEST_F(reminder_load_test, alerts_if_the_back_end_writes_to_new_users) {
  is_invented = [](const auto&) { return true; };
  status = 500;
  write_to("shop@customer", 2);
  EXPECT_GT(watch(65'000), minute_ms);
}

TEST_F(reminder_load_test, alerts_if_the_store_takes_no_request) {
  write_to("ann@user", 1);
  store_full = true;
  EXPECT_GT(watch(65'000), minute_ms);
}

} // namespace

} // namespace jindou::actors::reminders
