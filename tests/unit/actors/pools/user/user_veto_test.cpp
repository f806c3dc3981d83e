#include "actors/basics/steady_ms.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

namespace jindou::test {

class user_veto_test : public user_fixture {
protected:
  user_veto_test() {
    edit(services->config)->auth.disable_encryption = true;
    services->veto = [this](auto& questions, auto answer) {
      for (auto& x : questions)
        asked += x.item->payload;
      open.push_back(std::move(answer));
    };
    services->build_chains();
    know("u", "t");
    line = log_in("u", "t");
  }

  void judge(result<veto_verdicts> verdicts) {
    open.back()->answer(std::move(verdicts));
    settle();
  }

  /// Returns the reason code of each SENDACK, by client sequence number.
  std::map<std::uint32_t, int> reasons() const {
    std::map<std::uint32_t, int> res;
    for (auto& x : line->all<wire::sendack_frame>())
      res[x.client_seq] = x.reason;
    return res;
  }

  std::shared_ptr<recording_session> line;
  std::string asked;
  std::vector<reply_ptr<veto_verdicts>> open;
};

TEST_F(user_veto_test, keeps_sends_in_order_while_the_back_end_decides) {
  deliver("u", line,
          {plain_send("a", "1", 1), plain_send(std::string(2'000, 'a'), "2", 2),
           plain_send("a", "3", 3)});
  settle();
  deliver("u", line, {plain_send("a", "4", 4)});
  settle();
  EXPECT_EQ(asked, "13") << "a rejected SEND is not sent to the back end";
  EXPECT_TRUE(submitted_to.empty());
  judge(veto_verdicts{{errc::none}, {errc::vetoed}});
  EXPECT_EQ(asked, "134");
  judge(errc::lost);
  EXPECT_EQ(reasons(),
            (decltype(reasons()){{1, 1}, {2, 15}, {3, 11}, {4, 15}}));
  EXPECT_EQ(submitted_to.size(), 1U);
}

TEST_F(user_veto_test, checks_a_replacement_like_a_payload) {
  edit(services->config)->auth.strict_payloads = true;
  const std::string text = R"({"type":1})";
  deliver("u", line,
          {plain_send("a", text, 1), plain_send("a", text, 2),
           plain_send("a", text, 3), plain_send("a", text, 4)});
  settle();
  judge(veto_verdicts{{errc::none, 0, R"({"type":99})"},
                      {errc::none, 0, std::string(800'000, ' ') + text},
                      {errc::vetoed, 200},
                      {errc::none, 0, R"({"type":2})"}});
  EXPECT_NE(reasons()[1], 1);
  EXPECT_EQ(reasons()[2], 15);
  EXPECT_EQ(reasons()[3], 200);
  const auto& items = std::get<submit_batch>(submitted_to.at(0)->content).items;
  ASSERT_EQ(items.size(), 1U);
  EXPECT_EQ(items[0].payload, R"({"type":2})");
}

TEST_F(user_veto_test, marks_a_replacement_with_the_sent_checksum) {
  deliver("u", line, {plain_send("a", "sent", 1)});
  settle();
  judge(veto_verdicts{{errc::none, 0, "new"}});
  const auto& item
    = std::get<submit_batch>(submitted_to.back()->content).items.at(0);
  EXPECT_EQ(item.payload, "new");
  EXPECT_TRUE(item.replaced);
  EXPECT_EQ(item.sent_checksum, command::payload_checksum("sent"));
}

TEST_F(user_veto_test, made_one_large_batch_of_large_replacements) {
  deliver("u", line, {plain_send("a", "1", 1), plain_send("a", "2", 2)});
  settle();
  judge(veto_verdicts(2, {errc::none, 0, std::string(200'000, 'x')}));
  EXPECT_EQ(submitted_to.size(), 2U);
}

TEST_F(user_veto_test, made_api_calls_wait_for_the_back_end) {
  deliver("u", line, {plain_send("a", "1", 1)});
  settle();
  deliver("u", line, {plain_send("a", "2", 2)});
  int answers = 0;
  auto count = [&answers](result<void> x) { answers += x ? 1 : 0; };
  deliver("u", nullptr,
          {set_token{0, device_level::slave, "new", make_reply<void>(count)}});
  deliver("u", line, {plain_send("a", "3", 3)});
  deliver("u", nullptr,
          {end_sessions{{}, wire::reason::ban, make_reply<void>(count)}});
  settle();
  EXPECT_EQ(answers, 2);
  EXPECT_EQ(line->closes.size(), 1U);
  EXPECT_EQ(asked, "1");
  judge(veto_verdicts{{errc::vetoed}});
  EXPECT_EQ(asked, "1");
  EXPECT_EQ(reasons(), (decltype(reasons()){{1, 11}, {2, 2}, {3, 2}}));
}

TEST_F(user_veto_test, rejects_an_allowed_send_after_a_logout) {
  deliver("u", line, {plain_send("a", "1", 1)});
  settle();
  end_sessions logout;
  logout.answer = make_reply<void>([](const result<void>&) {});
  deliver("u", nullptr, {logout});
  settle();
  judge(veto_verdicts{{errc::none}});
  EXPECT_EQ(reasons(), (decltype(reasons()){{1, 2}}));
  EXPECT_TRUE(submitted_to.empty());
}

TEST_F(user_veto_test, rejected_a_kick_while_sends_filled_the_queue) {
  deliver("u", line, std::vector<user_event>(100, plain_send("a", "1", 1)));
  settle();
  deliver("u", line, {plain_send("a", "2", 2)});
  ASSERT_EQ(outcomes.back(), errc::busy);
  deliver("u", nullptr,
          {end_sessions{
            {}, wire::reason::ban, make_reply<void>([](result<void>) {})}});
  settle();
  EXPECT_EQ(line->closes.size(), 1U);
  judge(errc::lost);
}

TEST_F(user_veto_test, passed_a_send_whose_sender_was_banned_meanwhile) {
  deliver("u", line, {plain_send("a", "1", 1), plain_send("a", "2", 2)});
  settle();
  script->users["u"].channel_flags = command::channel_flags::ban;
  services->slots->cache_validity->raise(slot_of(hash_of_channel(1, "u")));
  judge(veto_verdicts{{errc::none}, {errc::vetoed}});
  EXPECT_EQ(reasons(), (decltype(reasons()){{1, 19}, {2, 11}}));
  EXPECT_TRUE(submitted_to.empty());
}

TEST_F(user_veto_test, rejects_a_send_that_has_waited_too_long) {
  auto late = std::make_shared<user_delivery>(
    user_batch{"u", line, {}, {plain_send("a", "1", 1)}}, 1,
    [](user_batch&, errc) {});
  users->deliver("u", late);
  late->came_at(steady_ns() - 6'000'000'000);
  settle();
  EXPECT_EQ(asked, "");
  EXPECT_EQ(reasons()[1], 15);
}

} // namespace jindou::test
