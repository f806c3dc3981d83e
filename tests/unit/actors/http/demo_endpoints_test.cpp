// Tests GET /demo/chats, which the demo page calls on behalf of its user.

#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <nlohmann/json.hpp>

#include <map>
#include <string>
#include <utility>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;

namespace {

class demo_endpoints_test : public http_fixture {
protected:
  demo_endpoints_test() {
    options.demo_folder = testing::TempDir();
    node.serve(options);
    node.intercept = [this](look_up& query) {
      const auto* x = std::get_if<fetch_user>(&query.what);
      if (x == nullptr)
        return false;
      user_view view;
      view.channel_flags = flags;
      auto found = tokens.find({x->uid, x->device_flag});
      if (found != tokens.end())
        view.asked_device = user_view::device{{}, found->second};
      x->answer->answer(view);
      return true;
    };
  }

  ~demo_endpoints_test() override {
    // Stop the listener before the fake node that it calls is destroyed.
    listener.reset();
  }

  response ask(std::string_view target, const std::string& token) {
    return raw(text("GET", target, "", "token: " + token + "\r\n"));
  }

  fake_node node;
  std::map<std::pair<std::string, int>, std::string> tokens;
  std::uint32_t flags = 0;
};

constexpr auto of_alice = "/demo/chats?uid=alice";

} // namespace

TEST_F(demo_endpoints_test, names_the_device_that_the_token_is_for) {
  tokens[{"alice", 0}] = "t0";
  tokens[{"alice", 2}] = "t2";
  for (auto [token, flag] : {std::pair{"t0", 0}, std::pair{"t2", 2}}) {
    auto got = ask(of_alice, token);
    EXPECT_EQ(got.status, 200u) << got.body;
    EXPECT_EQ(nlohmann::json::parse(got.body)["device_flag"], flag);
  }
}

TEST_F(demo_endpoints_test, reads_a_token_of_any_letters) {
  tokens[{"alice", 1}] = "密 +&%";
  EXPECT_EQ(ask(of_alice, "%E5%AF%86%20%2B%26%25").status, 200u);
}

TEST_F(demo_endpoints_test, gives_chats_to_nobody_but_their_owner) {
  tokens[{"alice", 0}] = "t";
  tokens[{"bob", 0}] = "b";
  tokens[{"carol", 0}] = ""; // The back end has logged this user out.
  EXPECT_EQ(ask(of_alice, "b").status, 401u);
  EXPECT_EQ(ask(of_alice, "").status, 401u);
  // The manager token is not a user token.
  EXPECT_EQ(ask(of_alice, "secret").status, 401u);
  EXPECT_EQ(ask("/demo/chats?uid=carol", "").status, 401u);
  EXPECT_EQ(ask("/demo/chats?uid=nobody", "t").status, 401u);
  EXPECT_EQ(ask("/demo/chats", "t").status, 400u);
  EXPECT_EQ(ask("/demo/chats?uid=al%40ice", "t").status, 400u);
  flags = command::channel_flags::ban;
  EXPECT_EQ(ask(of_alice, "t").status, 401u);
}

TEST_F(demo_endpoints_test, shows_the_newest_messages_of_the_chats) {
  tokens[{"alice", 0}] = "t";
  channel_key chat{channel_type::group, "team"};
  command::append_message body;
  body.message_id = 7;
  body.from_uid = "bob";
  body.channel_type = chat.type;
  body.chan_no = 1;
  body.payload = "hello";
  byte_vector record;
  ASSERT_EQ(command::encode(body, record), errc::none);
  stored_message x;
  x.record = shared_bytes{std::move(record)};
  x.body = *command::decode_append(x.record.span());
  x.seq = 1;
  auto& all = node.stored_in[chat];
  all.last_seq = 1;
  all.messages.push_back(std::move(x));
  node.views[chat].last_seq = 1;
  node.conversations[command::conversation_kind::chat].push_back(
    {chat, 0, 0, 0});
  auto got = nlohmann::json::parse(ask(of_alice, "t").body);
  EXPECT_EQ(got["chats"][0]["recents"][0]["from_uid"], "bob");
  auto few = ask(std::string{of_alice} + "&msg_count=0", "t");
  EXPECT_EQ(few.body, R"({"device_flag":0,"chats":[]})");
}

TEST_F(demo_endpoints_test, rejects_requests_if_the_page_is_disabled) {
  tokens[{"alice", 0}] = "t";
  options.demo_folder.clear();
  EXPECT_EQ(ask(of_alice, "t").status, 401u);
}

TEST_F(demo_endpoints_test, changes_no_message_if_edits_are_off) {
  jindou::test::edit(options.config)->demo.edits_on = false;
  tokens[{"alice", 0}] = "t0";
  for (const auto* path : {"/demo/edit?uid=alice", "/demo/recall?uid=alice"}) {
    auto got = raw(text("POST", path, "{}", "token: t0\r\n"));
    EXPECT_EQ(got.status, 403u) << got.body;
    EXPECT_NE(got.body.find("demo.edits-on"), std::string::npos);
  }
}

TEST_F(demo_endpoints_test, returns_no_data_if_only_the_page_is_on) {
  jindou::test::edit(options.config)->demo.data_on = false;
  tokens[{"alice", 0}] = "t";
  auto got = ask(of_alice, "t");
  EXPECT_EQ(got.status, 401U);
  EXPECT_NE(got.body.find("demo.data-on"), std::string::npos);
}
