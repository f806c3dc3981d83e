// Commands that a user has missed: /message/sync and /message/syncack.

#include "actors/chat/history/api/synced_commands.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;

namespace {

constexpr auto done_text = R"({"status":200})";
constexpr auto kind = command::conversation_kind::command;

class command_endpoints_test : public http_fixture {
protected:
  command_endpoints_test() {
    node.serve(options);
  }

  ~command_endpoints_test() override {
    listener.reset(); // before the node that it calls
  }

  /// A command channel with messages of these ids, from seq 1 on, of which the
  /// user has read some.
  void has(const std::string& id, std::vector<message_id> ids,
           message_seq read_to = 0) {
    channel_key key{channel_type::group, id + "____cmd"};
    auto& all = node.stored_in[key];
    for (auto one : ids) {
      command::append_message body;
      body.message_id = one;
      body.from_uid = "boss";
      body.channel_type = key.type;
      body.chan_no = 1;
      body.payload = "do it";
      body.flags = command::append_flags::sync_once;
      byte_vector record;
      ASSERT_EQ(command::encode(body, record), errc::none);
      stored_message x;
      x.record = shared_bytes{std::move(record)};
      x.body = *command::decode_append(x.record.span());
      x.seq = ++all.last_seq;
      all.messages.push_back(std::move(x));
    }
    node.views[key].last_seq = all.last_seq;
    node.conversations[kind].push_back({key, read_to, 0, 0});
  }

  /// The ids that /message/sync tells.
  std::vector<message_id> told(const std::string& limit = "0") {
    auto got = post("/message/sync", R"({"uid":"u","limit":)" + limit + "}");
    EXPECT_EQ(got.status, 200u) << got.body;
    std::vector<message_id> res;
    for (auto& x : nlohmann::json::parse(got.body))
      res.push_back(x["message_id"].get<message_id>());
    return res;
  }

  /// What was noted as read, as "channel last".
  std::vector<std::string> raised() {
    std::vector<std::string> res;
    for (auto& [group, x] : node.proposals) {
      auto& read = std::get<command::conversation_read>(x);
      EXPECT_EQ(read.first, 1u);
      EXPECT_EQ(read.uid, "u");
      EXPECT_EQ(group, node.map->group_of_hash(hash_of_user("u")));
      res.push_back(read.channel.id + ' ' + std::to_string(read.last));
    }
    node.proposals.clear();
    return res;
  }

  response acknowledge() {
    return post("/message/syncack", R"({"uid":"u","last_message_seq":1})");
  }

  fake_node node;
};

using ids = std::vector<message_id>;

} // namespace

TEST_F(command_endpoints_test, tells_what_was_not_read_in_the_order_of_time) {
  has("a", {10, 40, 50}, 1);
  has("b", {20, 30});
  has("c", {5, 6}, 2);
  EXPECT_EQ(told(), (ids{20, 30, 40, 50}));
  auto one
    = nlohmann::json::parse(post("/message/sync", R"({"uid":"u"})").body).at(0);
  EXPECT_EQ(one["channel_id"], "b____cmd");
  EXPECT_EQ(one["header"]["sync_once"], 1);
  EXPECT_EQ(one["payload"], "ZG8gaXQ=");
}

TEST_F(command_endpoints_test, an_acknowledgement_moves_what_was_told) {
  has("a", {10, 40, 50}, 1);
  has("b", {20, 30});
  EXPECT_EQ(acknowledge().body, done_text) << "nothing was told";
  EXPECT_TRUE(raised().empty());
  told();
  EXPECT_EQ(acknowledge().body, done_text);
  EXPECT_EQ(raised(), (std::vector<std::string>{"a____cmd 3", "b____cmd 2"}));
  EXPECT_EQ(acknowledge().body, done_text);
  EXPECT_TRUE(raised().empty()) << "it counts once";
}

TEST_F(command_endpoints_test, only_what_was_told_is_acknowledged) {
  has("a", {10, 40, 50});
  has("b", {20, 30});
  EXPECT_EQ(told("2"), (ids{10, 40}));
  acknowledge();
  EXPECT_EQ(raised(), std::vector<std::string>{"a____cmd 2"});
}

TEST_F(command_endpoints_test, a_failed_acknowledgement_can_be_repeated) {
  has("a", {10});
  told();
  node.proposal_error = errc::unavailable;
  EXPECT_EQ(acknowledge().status, 400u);
  node.proposals.clear();
  node.proposal_error = errc::none;
  EXPECT_EQ(acknowledge().status, 200u);
  EXPECT_EQ(raised(), std::vector<std::string>{"a____cmd 1"});
}

TEST_F(command_endpoints_test, looks_through_all_conversations) {
  for (int i = 1'000; i < 1'600; ++i)
    has("g" + std::to_string(i), {1}, 1);
  has("z", {7});
  EXPECT_EQ(told(), ids{7});
}

TEST_F(command_endpoints_test, acknowledges_any_number_of_channels) {
  for (int i = 1'000; i < 6'000; ++i)
    has("g" + std::to_string(i), {static_cast<message_id>(i)});
  EXPECT_EQ(told("99999").size(), 5'000u);
  EXPECT_EQ(acknowledge().status, 200u);
  EXPECT_EQ(raised().size(), 5'000u);
  EXPECT_LE(node.longest_proposal, limits::proposal_batch_entries_max);
}

TEST_F(command_endpoints_test, refuses_requests_without_a_user) {
  for (auto path : {"/message/sync", "/message/syncack"})
    EXPECT_EQ(post(path, R"({"uid":" ","last_message_seq":1})").status, 400u);
  EXPECT_EQ(post("/message/syncack", R"({"uid":"u"})").status, 400u);
  EXPECT_EQ(post("/message/sync", R"({"uid":"u","limit":-1})").status, 400u);
}

TEST_F(command_endpoints_test, says_when_the_store_cannot_be_read) {
  node.fetch_error = errc::corrupt;
  EXPECT_EQ(post("/message/sync", R"({"uid":"u"})").status, 400u);
}

TEST_F(command_endpoints_test, devices_quit_where_there_is_a_record) {
  node.devices = {{"u", 0}, {"u", 200}, {"v", 1}};
  EXPECT_EQ(post("/user/device_quit", R"({"uid":"u","device_flag":-1})").body,
            done_text);
  ASSERT_EQ(node.proposals.size(), 5u)
    << "the revocation, the user, the mark, two records";
  EXPECT_EQ(node.longest_proposal, 5u);
  EXPECT_EQ(std::get<command::device_put>(node.proposals[4].second),
            (command::device_put{"u", 200, device_level::master, ""}));
  ASSERT_EQ(node.users.size(), 1u);
  auto& last = std::get<end_sessions>(node.users[0]->content.events[0]);
  EXPECT_EQ(last.device_flag, std::nullopt);
  EXPECT_EQ(post("/user/device_quit", R"({"uid":"v"})").body, done_text);
  EXPECT_EQ(node.proposals.size(), 6u) << "only the revocation";
  ASSERT_EQ(node.users.size(), 2u) << "without a record, too";
  EXPECT_EQ(post("/user/device_quit", R"({"device_flag":1})").status, 400u);
}

TEST_F(command_endpoints_test, a_ban_ends_the_sessions_before_its_answer) {
  for (std::string path : {"/channel", "/channel/info"}) {
    SCOPED_TRACE(path);
    node.users.clear();
    auto put = [&](const std::string& flags) {
      return post(path, R"({"channel_id":"u","channel_type":)" + flags + "}")
        .body;
    };
    EXPECT_EQ(put(R"(1,"send_ban":1)"), done_text);
    EXPECT_EQ(put(R"(2,"ban":1)"), done_text);
    EXPECT_TRUE(node.users.empty());
    EXPECT_EQ(put(R"(1,"ban":1)"), done_text);
    ASSERT_EQ(node.users.size(), 1u);
    auto& batch = node.users[0]->content;
    EXPECT_EQ(batch.uid, "u");
    auto& event = std::get<end_sessions>(batch.events[0]);
    EXPECT_FALSE(event.device_flag);
    EXPECT_EQ(event.why, wire::reason::ban);
    node.delivery_error = errc::busy;
    EXPECT_NE(put(R"(1,"ban":1)"), done_text);
    node.delivery_error = errc::none;
  }
}

TEST(synced_commands_test, forgets_the_oldest_beyond_its_bound) {
  synced_commands aut{3};
  channel_key key{1, "c"};
  aut.remember("a", {{key, 1}, {key, 2}});
  aut.remember("b", {{key, 3}});
  aut.remember("c", {{key, 4}});
  EXPECT_TRUE(aut.take("a").empty());
  EXPECT_EQ(aut.take("b").size(), 1u);
  aut.remember("c", {{key, 5}, {key, 6}});
  auto last = aut.take("c");
  ASSERT_EQ(last.size(), 2u);
  EXPECT_EQ(last[0].seq, 5u);
  aut.remember("d", {{key, 1}, {key, 2}, {key, 3}, {key, 4}});
  EXPECT_EQ(aut.take("d").size(), 4u) << "one always stays";
}

TEST_F(command_endpoints_test, gave_a_former_member_the_commands_of_a_group) {
  has("former", {1, 3});
  has("own", {2});
  node.left.insert({channel_type::group, "former____cmd"});
  EXPECT_EQ(told(), ids{2});
}
