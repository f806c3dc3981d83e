#include "actors/http/webhooks/before_send_hook.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "messages/wire/base64.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

TEST(read_decision_test, reads_the_decisions_of_v3) {
  const std::map<std::string, veto_verdict> all{
    {R"( {"allow":true} )", {}},
    {R"({"allow":true,"reason_code":0})", {}},
    {R"({"payload":"aGk=","allow":true})", {errc::none, 0, "hi"}},
    {R"({"allow":false})", {errc::vetoed}},
    {R"({"allow":false,"reason_code":128})", {errc::vetoed, 128}},
    {R"({"allow":false,"reason_code":255})", {errc::vetoed, 255}},
    {R"({"allow":false,"reason_code":127})", {errc::vetoed}},
    {R"({"allow":false,"reason_code":456})", {errc::vetoed}},
    {R"({"allow":false,"reason_code":[200]})", {errc::vetoed}},
    {R"({"allow":false,"reason_code":200,"payload":1})", {errc::vetoed}},
    {R"({"allow":false,"why":{"allow":true}})", {errc::unavailable}},
    {R"({"allow":false,"allow":true})", {errc::unavailable}}};
  for (const auto& [body, verdict] : all)
    EXPECT_EQ(read_decision(body), verdict) << body;
}

TEST(read_decision_test, finds_no_decision_in_other_bodies) {
  for (const auto* body :
       {"", "true", "null", "{}", R"([{"allow":true}])", R"({"allow":1})",
        R"({"allow":true} {})", R"({"allow":true,"why":1})",
        R"({"allow":true,"payload":""})", R"({"allow":true,"payload":null})",
        R"({"allow":true,"payload":"%"})",
        R"({"allow":true,"reason_code":200})"})
    EXPECT_EQ(read_decision(body), std::nullopt) << body;
}

class before_send_test : public feed_world {
protected:
  /// Asks about one message from `ann` for each of these groups.
  void ask(const texts& groups) {
    verdicts.reset();
    submit_item item;
    item.payload = "hi";
    std::vector<veto_question> all;
    for (const auto& id : groups)
      all.push_back({{channel_type::group, id}, "ann", &item});
    hook_(all, make_reply<veto_verdicts>([this](const auto& x) {
            verdicts = x ? *x : veto_verdicts{};
          }));
  }

  /// Responds to the oldest open request.
  void respond(response x) {
    const auto done = std::move(open.front());
    open.pop_front();
    done(std::move(x));
  }

  void let_pass(bool timeouts, bool errors) {
    test::edit chosen{services.config};
    chosen->webhook.before_send_on_timeout = timeouts ? "allow" : "deny";
    chosen->webhook.before_send_on_error = errors ? "allow" : "deny";
  }

  errc error_after(response x) {
    ask({"team"});
    respond(std::move(x));
    return verdicts->at(0).error;
  }

  static response replacement_of(std::size_t bytes) {
    const std::string payload(bytes, 'x');
    return {200, json{{"allow", true},
                      {"payload", wire::base64_encode(as_bytes(payload))}}
                   .dump()};
  }

  const response allowed{200, R"({"allow":true})"};
  texts checked, asked;
  std::deque<response_fun> open;
  std::optional<veto_verdicts> verdicts;

private:
  void check(const channel_delivery_ptr& x) {
    auto& batch = std::get<submit_batch>(x->content);
    EXPECT_TRUE(batch.check_only);
    checked.push_back(batch.channel.id);
    if (batch.channel.id == "closed")
      batch.items.at(0).verdict = errc::not_subscribed;
    x->answer(batch.channel.id == "full" ? errc::busy : errc::none);
  }

  veto_fun hook_ = make_before_send(
    {services.config, services.stats,
     [this](hook, const std::string& body, response_fun done) {
       asked.push_back(json::parse(body)["channel_id"]);
       open.push_back(std::move(done));
     },
     [this](const channel_delivery_ptr& x) { check(x); },
     [this] { return now; }});
};

TEST_F(before_send_test, asks_only_about_messages_that_their_channel_takes) {
  ask({"team", "closed", "team", "full", "other____cmd"});
  EXPECT_EQ(checked, (texts{"closed", "full", "other____cmd", "team"}));
  EXPECT_EQ(asked, (texts{"team", "team", "other"}));
  std::swap(open.front(), open.back());
  respond({200, R"({"allow":false,"reason_code":200})"});
  respond(allowed);
  EXPECT_FALSE(verdicts);
  respond(replacement_of(1));
  EXPECT_EQ(verdicts, (veto_verdicts{{errc::none, 0, "x"},
                                     {errc::not_subscribed},
                                     {},
                                     {errc::busy},
                                     {errc::vetoed, 200}}));
}

TEST_F(before_send_test, has_separate_rules_for_timeouts_and_errors) {
  for (const auto timeout_passes : {true, false}) {
    let_pass(timeout_passes, !timeout_passes);
    EXPECT_EQ(error_after({.timed_out = true}) == errc::none, timeout_passes);
    for (const auto& x : {response{}, response{500}, response{200, "{}"},
                          response{201, allowed.body}})
      EXPECT_EQ(error_after(x),
                timeout_passes ? errc::unavailable : errc::none);
  }
}

TEST_F(before_send_test, lets_no_flood_and_no_large_message_pass_unchecked) {
  let_pass(true, true);
  EXPECT_EQ(error_after({500}), errc::none);
  EXPECT_EQ(error_after({.crowded = true}), errc::busy);
  EXPECT_EQ(error_after({.found_no_connection = true}), errc::busy);
  EXPECT_EQ(error_after({413}), errc::too_large);
  EXPECT_EQ(error_after(replacement_of(32'767)), errc::none);
  EXPECT_EQ(error_after(replacement_of(32'768)), errc::too_large);
}

TEST_F(before_send_test, limits_the_open_requests_and_the_time_of_a_sender) {
  ask(texts(veto_requests_max + 2, "team"));
  EXPECT_EQ(open.size(), veto_requests_max);
  respond(allowed);
  now += 6'000;
  while (!open.empty())
    respond(allowed);
  EXPECT_EQ(verdicts->at(veto_requests_max).error, errc::none);
  EXPECT_EQ(verdicts->back().error, errc::unavailable);
}

TEST_F(before_send_test, limits_the_bytes_that_replacements_add) {
  ask(texts(200, "team"));
  const auto large = replacement_of(32'767);
  while (!open.empty())
    respond(large);
  EXPECT_EQ(asked.size(), 128 + veto_requests_max);
  EXPECT_EQ(verdicts->back().error, errc::unavailable);
}

} // namespace jindou::actors::webhooks
