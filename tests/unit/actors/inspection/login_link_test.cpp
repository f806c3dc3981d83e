#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/dispatcher.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "tests/support/call_runner.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

/// Plays a single node that stores one user, and keeps its admin actions.
class login_link_test : public testing::Test,
                        public node_port,
                        public admin_actions {
protected:
  static constexpr std::int64_t now_s = 1'000'000;

  login_link_test() : node_port(std::make_shared<slot_map>()) {
    chosen.node.public_url = "https://example.com/chat";
    chosen.client_api.addr = "127.0.0.1:5002";
    chosen.demo.on = true;
  }

  void ask_applier(look_up_ptr query) override {
    if (auto* x = std::get_if<fetch_user>(&query->what))
      x->answer->answer(user);
    else if (auto* rows = std::get_if<fetch_each<fetch_rows>>(&query->what))
      rows->answer->answer(std::vector(1, profile));
    else
      std::get<fetch_named_values>(query->what).answer->answer(erasures);
  }

  void propose(propose_ptr, reply_ptr<applied_list>) override {
    ADD_FAILURE() << "a link changes no stored data";
  }

  void deliver_user(const user_delivery_ptr&) override {
    ADD_FAILURE() << "a link needs no user actor";
  }

  void deliver_channel(const channel_delivery_ptr&) override {
    ADD_FAILURE() << "a link needs no channel actor";
  }

  void add(const admin_action& x) override {
    recorded.push_back(x);
  }

  std::vector<listed_action> list() const override {
    return {};
  }

  bool erase_user(const std::string&) override {
    return true;
  }

  void close() override {
    // nop
  }

  node_parts parts() {
    node_parts res;
    res.config = shared_options{chosen};
    res.port = this;
    const auto now = [] { return now_s * 1'000; };
    res.jwt = std::make_shared<jwt::verifier>(
      jwt::verifier_parts{res.config, std::make_shared<metrics>(), now, now,
                          [](std::string_view uid) { return uid == "bot"; },
                          [](const auto& task) { task(); }});
    res.jwt->use_secrets(keys);
    return res;
  }

  static waiting<table> respond(const dispatcher& by, question asked,
                                jindou::test::call_runner& loop) {
    const auto replies = loop.call().expect<std::string>();
    by.ask(encode(asked), {{}, {}, loop.gate()}, replies.reply());
    const auto text = co_await replies.one();
    co_return *decode_table(*text);
  }

  table link_for(const std::string& words, const char* secret = "admin") {
    const dispatcher by{all_commands(parts()),
                        {"reader", "admin", "moderator"},
                        {std::shared_ptr<void>{}, this}};
    jindou::test::call_runner loop{*this};
    return loop.run(respond(
      by, {.secret = secret, .who = "eve", .line = "login-link " + words},
      loop));
  }

  /// Returns the message of a response that has no link.
  std::string refusal(const std::string& words, outcome how = outcome::failed,
                      const char* secret = "admin") {
    const auto res = link_for(words, secret);
    EXPECT_EQ(res.end, how) << words;
    EXPECT_EQ(encode(res).find("eyJ"), std::string::npos) << words;
    return res.notes.empty() ? "" : res.notes[0];
  }

  static std::string token_in(const table& x) {
    const auto& link = x.rows.at(0).at(0);
    return link.substr(link.find("&token=") + 7);
  }

  static bool says(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
  }

  option_values chosen;
  jwt::key_list keys{{.material = std::string(32, 'a')},
                     {.material = std::string(32, 'b')}};
  user_view user;
  std::vector<keyed::row_values> profile{
    keyed::values_of(keyed::profile_row{.channel = {}, .name = "A. Liddell"})};
  std::vector<named_value> erasures;
  std::vector<admin_action> recorded;
};

TEST_F(login_link_test, has_a_token_for_an_hour_in_the_fragment) {
  const auto res = link_for("alice");
  EXPECT_EQ(
    res.rows.at(0).at(0),
    "https://example.com/chat/demo/#user=alice&token="
      + jwt::sign_hs256(keys[0].material,
                        R"({"sub":"alice","iat":1000000,"exp":1003600})"));
  EXPECT_EQ(res.facts.at(2).text, "1003600000");
}

TEST_F(login_link_test, follows_the_options_of_jwt_login) {
  chosen.jwt.issuer = "https://id.example";
  chosen.jwt.audience = "chat, shop";
  chosen.jwt.audience_claim = "azp";
  chosen.jwt.uid_claim = "uid";
  chosen.jwt.life_max = std::chrono::minutes{10};
  const auto token = token_in(link_for("alice"));
  EXPECT_EQ(jwt::parse_token(token)->payload,
            R"({"sub":"alice","iat":1000000,"exp":1000600,"uid":"alice",)"
            R"("iss":"https://id.example","azp":"chat"})");
}

TEST_F(login_link_test, gives_a_user_without_a_name_one_that_is_not_the_uid) {
  const auto claims_of = [this](const std::string& uid) {
    return jwt::parse_token(token_in(link_for(uid)))->payload;
  };
  profile.clear();
  EXPECT_TRUE(says(claims_of("alice"), R"("name":"Alice")"));
  EXPECT_TRUE(says(claims_of("Bob"), R"("name":"User Bob")"));
  for (const auto* claim : {"", "sub"}) {
    chosen.jwt.name_claim = claim;
    EXPECT_FALSE(says(claims_of("alice"), "Alice"));
  }
}

TEST_F(login_link_test, takes_every_uid_that_can_log_in) {
  const auto res = link_for(quoted_word("user:张 \"a+b\"=%/?"));
  EXPECT_TRUE(says(res.rows.at(0).at(0),
                   "#user=%E5%BC%A0%20%22a%2Bb%22%3D%25%2F%3F&token="));
  EXPECT_EQ(res.facts.at(0).text, "张 \"a+b\"=%/?");
  const std::string longest(limits::name_bytes_max, 'x');
  EXPECT_EQ(link_for(longest).end, outcome::ok);
  for (const auto& uid :
       {longest + 'x', std::string{"a@b"}, std::string{"a&token=x"},
        std::string{"' '"}, std::string{"a____cmd"}, std::string{"a\x01"}})
    EXPECT_TRUE(says(refusal(uid, outcome::usage), "a uid has"));
}

TEST_F(login_link_test, is_an_admin_action_without_the_token) {
  ASSERT_EQ(link_for("alice").end, outcome::ok);
  ASSERT_EQ(recorded.size(), 1U);
  EXPECT_EQ(recorded[0].text, "login-link alice");
  // An erasure finds the action by this name.
  EXPECT_EQ(recorded[0].named,
            (std::vector<channel_key>{{channel_type::person, "alice"}}));
}

TEST_F(login_link_test, needs_the_right_to_read_payloads) {
  refusal("alice", outcome::refused, "reader");
  refusal("alice", outcome::refused, "moderator");
  refusal("alice --node 2", outcome::usage);
  chosen.inspection.payloads_on = false;
  EXPECT_TRUE(says(refusal("alice", outcome::refused), "payloads-on"));
}

TEST_F(login_link_test, names_what_the_node_lacks) {
  keys.clear();
  EXPECT_TRUE(says(refusal("alice"), "jwt.secret-file"));
  chosen.client_api.addr.clear();
  EXPECT_TRUE(says(refusal("alice"), "client-api.addr"));
  chosen.demo.on = false;
  EXPECT_TRUE(says(refusal("alice"), "demo.on"));
  chosen.node.public_url.clear();
  EXPECT_TRUE(says(refusal("alice"), "node.public-url"));
}

TEST_F(login_link_test, refuses_reserved_uids) {
  EXPECT_TRUE(says(refusal("bot"), "system accounts"));
  EXPECT_TRUE(says(refusal(chosen.http.manager_uid), "manager"));
  const auto visitor = "v" + chosen.auth.visitors_suffix;
  chosen.auth.visitors_on = true;
  EXPECT_TRUE(says(refusal(visitor), "visitors"));
  chosen.auth.visitors_on = false;
  EXPECT_EQ(link_for(visitor).end, outcome::ok);
}

TEST_F(login_link_test, refuses_a_user_who_cannot_log_in) {
  user.revoked_s = now_s;
  EXPECT_EQ(link_for("alice").end, outcome::ok);
  for (const auto& x : start_of_erasure("alice", 1))
    if (const auto* put = std::get_if<command::control_put>(&x))
      erasures.push_back({1, put->name, put->value});
  EXPECT_TRUE(says(refusal("alice"), "being erased"));
  user.channel_flags = command::channel_flags::ban;
  EXPECT_TRUE(says(refusal("alice"), "banned"));
  user.revoked_s = now_s + 1;
  EXPECT_TRUE(says(refusal("alice"), "revocations lift"));
}

TEST_F(login_link_test, says_that_a_new_user_of_a_closed_service_is_alone) {
  chosen.client_api.closed_on = true;
  EXPECT_TRUE(link_for("alice").notes.empty());
  user.never_seen = true;
  const auto res = link_for("alice");
  EXPECT_EQ(res.facts.at(1).text, "yes");
  EXPECT_TRUE(says(res.notes.at(0), "closed-on"));
}

} // namespace
} // namespace jindou::actors::inspection
