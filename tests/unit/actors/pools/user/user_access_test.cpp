// Tests of access control in the user actor: visitors that have a token, and
// kicks and bans of existing sessions.

#include "actors/sessions/presence/kick_rules.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

using namespace jindou;
using namespace jindou::actors;

class user_access_test : public test::user_fixture {
protected:
  user_access_test() {
    test::edit(services->config)->auth.visitors_on = true;
  }

  /// Requests to close sessions of `uid` and returns the number of responses,
  /// which should be 1.
  int end(const std::string& uid, std::optional<std::uint8_t> flag,
          wire::reason why = wire::reason::connect_kick) {
    auto answers = 0;
    end_sessions request;
    request.device_flag = flag;
    request.why = why;
    request.answer
      = make_reply<void>([&](const result<void>& x) { answers += x ? 1 : 0; });
    deliver(uid, nullptr, {request});
    settle();
    return answers;
  }

  const std::string visitor = "v___vstr";
};

// -- visitors -----------------------------------------------------------------

TEST_F(user_access_test, accepts_a_visitor_without_a_token) {
  EXPECT_EQ(reason(*log_in(visitor, "")), 1);
  EXPECT_EQ(reason(*log_in(visitor, "any")), 1);
}

TEST_F(user_access_test, checks_the_token_of_a_visitor_that_has_one) {
  script->users[visitor].tokens = {"t1", "t2"};
  for (auto* wrong : {"", "t", "t3"})
    EXPECT_EQ(reason(*log_in(visitor, wrong)), 2) << wrong;
  for (auto* right : {"t1", "t2"})
    EXPECT_EQ(reason(*log_in(visitor, right)), 1) << "whatever his flag";
}

TEST_F(user_access_test, keeps_a_visitor_without_a_token_in_its_channels) {
  test::edit(services->config)->auth.disable_encryption = true;
  const auto ticket = visitor + "|shop";
  const std::vector<channel_key> targets{
    {3, ticket},  {10, visitor},    {1, "ann"},
    {1, visitor}, {2, visitor},     {3, "w___vstr|shop"},
    {6, "news"},  {10, "w___vstr"}, {11, "bot"}};
  const auto reasons_of = [&](const char* token, const char* device) {
    const auto s = log_in(visitor, token, device);
    std::string res;
    for (const auto& x : targets) {
      auto f = plain_send(x.id, "text", 1);
      f.channel_type = x.type;
      deliver(visitor, s, {f});
      settle();
      res += s->all<wire::sendack_frame>().back().reason == 1 ? '+' : '-';
    }
    return res;
  };
  EXPECT_EQ(reasons_of("", "d1"), "++-------");
  script->users[visitor].tokens = {"t"};
  EXPECT_EQ(reasons_of("t", "d2"), "+++++++++");
}

TEST_F(user_access_test, requires_a_token_if_visitors_are_disabled) {
  test::edit(services->config)->auth.visitors_on = false;
  EXPECT_EQ(reason(*log_in(visitor, "")), 2);
  know(visitor, "t");
  EXPECT_EQ(reason(*log_in(visitor, "t")), 1);
}

// -- closing sessions ---------------------------------------------------------

TEST_F(user_access_test, closes_the_sessions_of_one_flag_or_all) {
  know("u", "t");
  auto s = log_in("u", "t"); // The session has device flag 0.
  EXPECT_EQ(end("u", 1), 1);
  EXPECT_TRUE(s->closes.empty());
  EXPECT_EQ(end("u", 0), 1);
  ASSERT_EQ(s->closes.size(), 1U);
  EXPECT_EQ(s->closes[0].first, 12);
  EXPECT_TRUE(s->is_cut_off());
  EXPECT_EQ(end("u", std::nullopt, wire::reason::ban), 1);
  ASSERT_EQ(s->closes.size(), 2U);
  EXPECT_EQ(s->closes[1].first, 19);
  EXPECT_EQ(end("nobody", std::nullopt), 1);
}

TEST_F(user_access_test, closes_all_jwt_sessions_at_the_logout_of_one_flag) {
  const auto s = connection();
  session_identity who;
  who.device_flag = 1;
  who.expires_ms = 1;
  s->establish(who);
  kick_for_token("u", 0).apply_to(*s);
  EXPECT_TRUE(s->closes.empty()) << "a new token revokes no JWT";
  kick_request{.uid = "u", .connection = s->id() + 1, .flag = 1}.apply_to(*s);
  EXPECT_TRUE(s->closes.empty()) << "its own DISCONNECT follows";
  kick_request{.uid = "u", .flag = 0}.apply_to(*s);
  EXPECT_TRUE(s->is_cut_off());
  EXPECT_EQ(s->closes.at(0).first, 0) << "without a DISCONNECT";
}

TEST_F(user_access_test, closes_a_visitor_with_any_device_flag) {
  auto s = log_in(visitor, "");
  EXPECT_EQ(end(visitor, 2), 1);
  EXPECT_EQ(s->closes.size(), 1U);
}

TEST_F(user_access_test, rejects_sends_as_soon_as_the_user_is_banned) {
  test::edit(services->config)->auth.disable_encryption = true;
  know("u", "t");
  auto s = log_in("u", "t");
  script->users["u"].channel_flags = command::channel_flags::ban;
  services->slots->cache_validity->raise(slot_of(hash_of_channel(1, "u")));
  deliver("u", s, {plain_send("a", "1", 1)});
  settle();
  auto acks = s->all<wire::sendack_frame>();
  ASSERT_EQ(acks.size(), 1U);
  EXPECT_EQ(acks[0].reason, 19);
}
