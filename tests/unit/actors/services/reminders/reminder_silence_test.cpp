#include "tests/unit/actors/services/reminders/reminder_world.hpp"

// Tests when the day of silence ends, and what a request must leave out.

namespace jindou::actors::reminders {

namespace {

class reminder_silence_test : public reminder_world {
protected:
  logged_message& mention(std::string_view whom = R"("uids":["ben"])",
                          const channel_key& in
                          = {channel_type::group, "team"}) {
    auto& res = chatter(in);
    res.stored.body.payload = payloads.emplace_back(
      R"({"type":1,"content":"hi","mention":{)" + std::string{whom} + "}}");
    return res;
  }

  logged_message& chatter(const channel_key& in
                          = {channel_type::group, "team"}) {
    subscribers[in.id] = {"ann", "ben"};
    auto& res = store(1, "", in);
    res.stored.body.flags = command::append_flags::red_dot;
    return res;
  }

  std::deque<std::string> payloads;
};

TEST_F(reminder_silence_test, ends_when_the_reported_message_is_recalled) {
  auto& first = say();
  jump(6 * minute_ms);
  remove({&first});
  const auto second = say().stored.seq;
  jump(6 * minute_ms);
  ASSERT_EQ(requests, 2U);
  EXPECT_EQ(last_reported(), std::vector{second});
}

TEST_F(reminder_silence_test, is_no_work_that_settle_waits_for) {
  auto& first = say();
  pass(20'000);
  EXPECT_EQ(settle(), "postponed");
  jump(6 * minute_ms);
  say();
  pass(20'000);
  EXPECT_EQ(settle(), "done");
  remove({&first});
  EXPECT_EQ(settle(), "postponed") << "the next check causes a request";
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 2U);
}

TEST_F(reminder_silence_test, ends_when_the_reported_message_expires) {
  say().stored.body.expire = 600;
  jump(6 * minute_ms);
  say();
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 2U);
}

TEST_F(reminder_silence_test, lasts_until_the_last_reported_one_is_gone) {
  const auto first = say().stored.seq;
  auto& second = say();
  jump(6 * minute_ms);
  remove({&second});
  const auto withheld = say().stored.seq;
  jump(10 * hour_ms);
  EXPECT_EQ(requests, 1U);
  read_to["ann@ben"] = first;
  jump(hour_ms + minute_ms);
  ASSERT_EQ(requests, 2U);
  EXPECT_EQ(last_reported(), std::vector{withheld});
}

TEST_F(reminder_silence_test, ends_at_the_first_mention_but_not_the_second) {
  chatter();
  jump(6 * minute_ms);
  chatter();
  jump(8 * minute_ms);
  mention();
  jump(4 * minute_ms);
  EXPECT_EQ(requests, 1U) << "a mention has its delay too";
  for (int n = 0; n < 30; ++n)
    chatter();
  jump(2 * minute_ms);
  ASSERT_EQ(requests, 2U);
  EXPECT_EQ(taken[1]["chats"][0]["mentioned"], 1);
  start();
  mention();
  jump(22 * hour_ms);
  EXPECT_EQ(requests, 2U);
}

TEST_F(reminder_silence_test, takes_a_mention_by_uid_after_one_of_all) {
  mention(R"("all":1)");
  jump(6 * minute_ms);
  mention(R"("all":1)");
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 1U);
  mention();
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 2U);
}

TEST_F(reminder_silence_test, lasts_if_an_edit_removes_the_mention) {
  chatter();
  jump(6 * minute_ms);
  auto& x = mention();
  pass(1'000);
  edit(x, "{}");
  jump(6 * minute_ms);
  EXPECT_EQ(requests, 1U);
}

using reminder_content_test = reminder_silence_test;

TEST_F(reminder_content_test, has_no_message_that_is_recalled_during_a_check) {
  auto& recalled = say();
  auto& edited = say();
  auto& alone = say("amy@ben");
  on_names = [&] {
    remove({&recalled, &alone});
    edit(edited, R"({"content":"new"})");
  };
  jump(6 * minute_ms);
  ASSERT_EQ(attempts.size(), 1U);
  ASSERT_EQ(taken[0]["chats"].size(), 1U);
  EXPECT_EQ(last_reported(), std::vector{edited.stored.seq});
  EXPECT_EQ(taken[0]["chats"][0]["messages"][0]["text"], "new");
}

TEST_F(reminder_content_test, is_checked_again_after_status_413) {
  auto& x = say();
  status = hang;
  jump(6 * minute_ms);
  remove({&x});
  hanging.at(0)({413});
  jump(minute_ms);
  EXPECT_EQ(requests, 1U);
  EXPECT_TRUE(rows.empty());
}

TEST_F(reminder_content_test, names_no_uid_that_cannot_log_in) {
  for (const auto* uid : {"x\r\nBcc: all", "a\tb", " ", "a#b", "a\xc2\x85"})
    say(std::string{"ann@"} + uid);
  say("ann@" + std::string(limits::name_bytes_max + 1, 'x'));
  chatter({channel_type::group, "team\nBcc: all"});
  pass(2'000);
  EXPECT_EQ(writes, 0U);
  say("ann@Élodie d'Arc");
  jump(6 * minute_ms);
  ASSERT_EQ(requests, 1U);
  EXPECT_EQ(taken[0]["uid"], "Élodie d'Arc");
}

TEST_F(reminder_content_test, deletes_such_a_row_of_an_earlier_release) {
  const auto& x = say("ann@x\nBcc: all");
  const auto ms = static_cast<std::uint64_t>(now);
  rows[{"x\nBcc: all", x.channel}]
    = {"x\nBcc: all", x.channel, 1, ms, 1, "", 0, 0, "id", x.stored.seq, ms};
  pass(2'000);
  EXPECT_EQ(requests, 0U);
  EXPECT_TRUE(rows.empty());
}

} // namespace

} // namespace jindou::actors::reminders
