#include "tests/unit/actors/services/reminders/reminder_world.hpp"

// Tests which announcements cause a reminder.

namespace jindou::actors::reminders {

namespace {

/// Ann has written to a group. Its observer oli has had no reminder.
class reminder_announcement_test : public reminder_world {
protected:
  reminder_announcement_test() {
    subscribers[ticket.id] = {"ann"};
    auto& x = store(1, "", ticket).stored;
    x.body.from_uid = "ann";
    x.body.flags = command::append_flags::red_dot;
    seq = x.seq;
    jump(hour_ms);
  }

  void announce(keyed::announced_by cause, keyed::alerted_period earlier = {}) {
    auto& log = logs[1];
    log.entries.emplace_back();
    log.announcements[log.entries.size()]
      = {ticket, "oli", cause, seq, static_cast<std::uint64_t>(now), earlier};
  }

  void switch_on(keyed::alerted_period earlier = {}) {
    announce(keyed::announced_by::switch_on, earlier);
  }

  /// Returns a period that begins now.
  keyed::alerted_period period_of(std::int64_t ms) const {
    return {seq, static_cast<std::uint64_t>(now),
            static_cast<std::uint64_t>(now + ms)};
  }

  channel_key ticket{channel_type::group, "ticket"};
  message_seq seq = 0;
};

TEST_F(reminder_announcement_test, begins_the_delay_at_the_last_switch) {
  const auto first = period_of(minute_ms);
  switch_on();
  jump(4 * minute_ms);
  switch_on(first);
  jump(4 * minute_ms);
  EXPECT_EQ(requests, 0U);
  jump(2 * minute_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(last_reported(), std::vector{seq});
}

TEST_F(reminder_announcement_test, repeats_none_after_the_row_has_ended) {
  const auto first = period_of(6 * minute_ms);
  switch_on();
  jump(6 * minute_ms);
  jump(25 * hour_ms);
  ASSERT_TRUE(rows.empty());
  switch_on(first);
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 1U);
}

TEST_F(reminder_announcement_test, follows_an_old_period_that_was_too_short) {
  const auto first = period_of(4 * minute_ms);
  jump(25 * hour_ms);
  switch_on(first);
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 1U);
}

TEST_F(reminder_announcement_test, ignores_an_assignment_that_it_reads_again) {
  switch_on();
  jump(6 * minute_ms);
  const auto saved = logs[1].values;
  announce(keyed::announced_by::assignment);
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 2U);
  logs[1].values = saved;
  start();
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 2U);
}

} // namespace

} // namespace jindou::actors::reminders
