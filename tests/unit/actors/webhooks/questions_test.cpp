#include "actors/http/webhooks/account_source.hpp"
#include "actors/http/webhooks/veto_hook.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

using account_source_test = feed_world;

TEST_F(account_source_test, keeps_using_the_last_valid_response) {
  auto accounts = std::make_shared<system_accounts>();
  status = 0;
  restart(std::make_unique<account_source>(services, accounts));
  EXPECT_TRUE(tested->started()) << "a start does not wait for a dead one";
  status = 200;
  answer_body = R"(["b","a"])";
  pass(30'000);
  EXPECT_EQ(requests, 2U);
  for (auto wrong : {"", "<html>", R"({"status":200})", "[1]"}) {
    answer_body = wrong;
    pass(60'000);
    EXPECT_TRUE(accounts->contains("a")) << wrong;
  }
  answer_body = R"(["c","b"])";
  pass(1'000);
  EXPECT_FALSE(accounts->contains("a"));
  EXPECT_TRUE(accounts->contains("b") && accounts->contains("c"));
}

TEST_F(account_source_test, reads_a_response_with_a_byte_order_mark) {
  using namespace std::string_literals;
  for (const auto& body :
       {"\xef\xbb\xbf[\"\xc3\xa9\"]"s, "\xff\xfe[\0\"\0\xe9\0\"\0]\0"s,
        "\xfe\xff\0[\0\"\0\xe9\0\"\0]"s}) {
    auto accounts = std::make_shared<system_accounts>();
    answer_body = body;
    restart(std::make_unique<account_source>(services, accounts));
    EXPECT_TRUE(accounts->contains("\xc3\xa9")) << body;
  }
}

class veto_hook_test : public feed_world {
protected:
  /// Asks the veto webhook whether two messages may be sent, lets the back end
  /// respond with `x`, and returns the result for each message.
  veto_verdicts results_after(response x) {
    said_ = std::move(x);
    veto_verdicts res;
    submit_item item;
    veto_({{{1, "b"}, "a", &item}, {{2, "g"}, "a", &item}},
          make_reply<veto_verdicts>([&](const auto& got) { res = *got; }));
    return res;
  }

  std::vector<errc> verdicts_after(response x) {
    std::vector<errc> res;
    for (const auto& one : results_after(std::move(x)))
      res.push_back(one.error);
    return res;
  }

private:
  response said_;
  veto_fun veto_ = make_veto(
    services.config, services.stats,
    [this](hook, const auto&, const auto& done) { done(said_); },
    [] { return 0; });
};

TEST_F(veto_hook_test, has_a_verdict_for_each_message) {
  EXPECT_EQ(verdicts_after({200, " [false, true]\n"}),
            (std::vector{errc::vetoed, errc::none}));
  EXPECT_EQ(count(counter::sends_vetoed), 1U);
  EXPECT_EQ(count(counter::sends_unjudged), 0U);
}

TEST_F(veto_hook_test, reads_a_reason_or_a_payload_for_one_message) {
  const std::pair<std::string, veto_verdict> cases[]{
    {R"("allow":false,"reason":200)", {errc::vetoed, 200}},
    {R"("allow":false,"reason":1,"payload":"aGk=")", {errc::vetoed}},
    {R"("allow":false,"reason":256)", {errc::vetoed}},
    {R"("allow":true,"reason":0,"payload":null)", {}},
    {R"("x":{"allow":false,"y":[true]},"allow":true)", {}},
    {R"("payload":"aGk=","allow":true)", {errc::none, 0, "hi"}},
    {R"("allow":true,"payload":"not base64")", {errc::unavailable}},
    {R"("allow":true,"payload":{"type":1})", {errc::unavailable}},
    {R"("allow":true,"reason":11)", {errc::unavailable}}};
  for (const auto& [members, expected] : cases)
    EXPECT_TRUE(results_after({200, "[{" + members + "},true]"})
                == (veto_verdicts{expected, {}}))
      << members;
  EXPECT_EQ(count(counter::sends_replaced), 1U);
  EXPECT_EQ(count(counter::sends_unjudged), 3U);
}

TEST_F(veto_hook_test, does_not_pass_a_veto_that_has_a_byte_order_mark) {
  const std::string mark = "\xef\xbb\xbf";
  const auto two_marks = mark + "\r\n" + mark;
  for (const auto& marks : {mark, two_marks})
    EXPECT_EQ(verdicts_after({200, marks + "[false,true]"}),
              (std::vector{errc::vetoed, errc::none}));
}

TEST_F(veto_hook_test, raises_no_alert_for_messages_that_are_too_large) {
  verdicts_after({413});
  EXPECT_EQ(count(counter::webhook_service_losses), 0U);
  verdicts_after({500});
  EXPECT_EQ(count(counter::webhook_service_losses), 2U);
}

TEST_F(veto_hook_test, applies_reloaded_veto_fail_open) {
  for (auto open : {false, true}) {
    test::edit(services.config)->webhook.veto_fail_open = open;
    std::vector both(2, open ? errc::none : errc::unavailable);
    EXPECT_EQ(verdicts_after({}), both);
    EXPECT_EQ(verdicts_after({500, "[false,true]"}), both);
    for (auto wrong :
         {"", "true", "[false]", "[true,false,true]", "[0,1]", "[[true,false]]",
          "[{},true]", "[null,true]", R"([{"allow":1},true])", "[true,false",
          R"({"status":200})"})
      EXPECT_EQ(verdicts_after({200, wrong}), both) << wrong;
    EXPECT_EQ(verdicts_after({.crowded = true}).at(0), errc::busy);
    EXPECT_EQ(verdicts_after({.status = 200, .body_too_long = true}).at(0),
              errc::too_large);
    EXPECT_EQ(verdicts_after({413}).at(0), errc::too_large);
  }
}

} // namespace jindou::actors::webhooks
