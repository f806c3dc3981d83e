// Tests the endpoints that list conversations, including users with very many
// of them.

#include "messages/basics/channel_id.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <nlohmann/json.hpp>

#include <cstring>
#include <string>
#include <utility>
#include <vector>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;

namespace {

using names = std::vector<std::string>;

class conversation_endpoints_test : public http_fixture {
protected:
  conversation_endpoints_test() {
    node.serve(options);
  }

  ~conversation_endpoints_test() override {
    // Stop the listener before the fake node that it calls is destroyed.
    listener.reset();
  }

  /// Adds a conversation of user "u" with one message from each of `people`.
  /// Its last message is newer than those of all conversations added before.
  void has(const std::string& id, const names& people, message_seq read_to = 0,
           std::size_t payload_bytes = 2) {
    channel_key key{channel_type::group, id};
    auto& all = node.stored_in[key];
    for (auto& uid : people) {
      auto number = std::to_string(++all.last_seq);
      std::string payload(payload_bytes, 'x');
      command::append_message body;
      body.from_uid = uid;
      body.client_msg_no = number;
      body.channel_type = key.type;
      body.chan_no = 1;
      body.payload = payload;
      byte_vector record;
      ASSERT_EQ(command::encode(body, record), errc::none);
      stored_message x;
      x.record = shared_bytes{std::move(record)};
      x.body = *command::decode_append(x.record.span());
      x.seq = all.last_seq;
      x.time = 1'700'000'000'000;
      all.own_seq = uid == "u" ? x.seq : all.own_seq;
      all.messages.push_back(std::move(x));
    }
    node.views[key].last_seq = all.last_seq;
    node.places[key] = ++place_;
    node.conversations[command::conversation_kind::chat].push_back(
      {key, read_to, 0, 0});
  }

  nlohmann::json sync(const std::string& more = "") {
    auto got
      = post("/conversation/sync", R"({"uid":"u","msg_count":1)" + more + "}");
    EXPECT_EQ(got.status, 200u) << got.body.substr(0, 200);
    return nlohmann::json::parse(got.body);
  }

  static names ids(const nlohmann::json& list) {
    names out;
    for (auto& x : list)
      out.push_back(x["channel_id"].get<std::string>());
    return out;
  }

  fake_node node;

private:
  std::uint64_t place_ = 0;
};

} // namespace

TEST_F(conversation_endpoints_test,
       needs_no_query_for_labels_without_a_filter) {
  has("g", {"a"});
  node.labels[{2, "g"}] = "open";
  EXPECT_EQ(sync()[0]["labels"].dump(), R"(["open"])");
  EXPECT_EQ(post("/conversation/unread", R"({"uid":"u","per_chat":1})").status,
            200U);
  EXPECT_EQ(node.label_lookups, 0U);
}

TEST_F(conversation_endpoints_test, applies_labels_before_the_unread_limit) {
  jindou::test::edit(options.config)->conversation.user_max_count = 3;
  for (int i = 1'000; i < 2'100; ++i)
    has("g" + std::to_string(i), {"a", "a"});
  // A short page of the fake node has the oldest messages.
  for (auto& [key, x] : node.stored_in)
    x.messages.erase(x.messages.begin());
  node.labels[{2, "g1000"}] = "b:7 open";
  node.labels[{2, "g1499"}] = "b:7 b:8 open";
  node.labels[{2, "g1500"}] = "b:7";
  node.labels[{2, "g1501"}] = "b:7 open";
  node.left.insert({2, "g1501"});
  EXPECT_EQ(post("/conversation/unread",
                 R"({"uid":"u","labels":["open","b:7"],"per_label":1})")
              .body,
            R"({"unread":4,"chats":2,"labels":[)"
            R"({"label":"b:7","unread":4,"chats":2},)"
            R"({"label":"b:8","unread":2,"chats":1},)"
            R"({"label":"open","unread":4,"chats":2}]})");
  EXPECT_EQ(node.access_checks, 3U) << "only the matches cost further reads";
  EXPECT_EQ(post("/conversation/unread", R"({"uid":"u","labels":[]})").body,
            R"({"unread":6,"chats":3})");
  EXPECT_EQ(post("/conversation/unread", R"({"uid":"u","per_label":1})").body,
            R"({"unread":6,"chats":3,"labels":[],"incomplete":1})");
}

TEST_F(conversation_endpoints_test,
       counts_each_match_once_if_most_chats_match) {
  std::size_t matches = 0;
  for (int i = 1'000; i < 2'100; ++i) {
    const auto id = "g" + std::to_string(i);
    has(id, {"a"});
    node.labels[{2, id}] = i % 7 == 0 ? "done" : "open";
    matches += i % 7 == 0 ? 0 : 1;
  }
  const auto got
    = post("/conversation/unread", R"({"uid":"u","labels":["open"]})");
  EXPECT_EQ(nlohmann::json::parse(got.body)["chats"], matches);
}

TEST_F(conversation_endpoints_test, counts_all_sets_in_one_pass) {
  for (int i = 1'000; i < 2'100; ++i) {
    const auto id = "g" + std::to_string(i);
    has(id, {});
    node.labels[{2, id}] = i % 2 == 0 ? "done" : "b:7 open";
  }
  EXPECT_EQ(
    post("/conversation/counts", R"({"uid":"u","sets":[["open"],["b:7"]]})")
      .body,
    R"({"counts":[{"chats":550,"unread":0},{"chats":550,"unread":0}]})");
  EXPECT_EQ(node.label_lookups, 1'100U);
  EXPECT_EQ(node.access_checks, 550U) << "only the matches cost further reads";
}

TEST_F(conversation_endpoints_test, counts_at_most_100_000_chats) {
  node.conversations_are_sorted = true;
  for (int i = 100'001; i <= 200'001; ++i)
    node.conversations[command::conversation_kind::chat].push_back(
      {{2, std::to_string(i)}});
  node.labels[{2, "200000"}] = node.labels[{2, "200001"}] = "open";
  EXPECT_EQ(
    post("/conversation/counts", R"({"uid":"u","sets":[["open"]]})").body,
    R"({"counts":[{"chats":1,"unread":0}],"incomplete":1})");
}

TEST_F(conversation_endpoints_test, lists_the_chats_with_the_newest_messages) {
  jindou::test::edit(options.config)->conversation.user_max_count = 3;
  for (int i = 2'000; i > 1'000; --i)
    has("g" + std::to_string(i), {"a"});
  EXPECT_EQ(ids(sync()), (names{"g1001", "g1002", "g1003"}));
  node.places[{2, "g1777"}] = 9'999;
  EXPECT_EQ(ids(sync()).front(), "g1777") << "an old one is written to again";
  EXPECT_EQ(ids(sync(R"(,"page":2,"page_size":2)")), names{"g1002"});
  EXPECT_LE(node.longest_look, 256u) << "others wait for it";
}

TEST_F(conversation_endpoints_test,
       listed_chats_with_nothing_unread_as_unread) {
  jindou::test::edit(options.config)->conversation.user_max_count = 2;
  has("old", {"a"});
  has("read", {"a", "a"}, 2);
  for (int i = 100; i < 900; ++i)
    has("answered" + std::to_string(i), {"a", "u"});
  has("new", {"a", "u", "a"});
  EXPECT_EQ(ids(sync(R"(,"only_unread":1)")), (names{"new", "old"}));
  EXPECT_EQ(ids(sync(R"(,"only_unread":1,"page":2,"page_size":1)")),
            names{"old"});
  EXPECT_EQ(ids(sync(R"(,"version":1)")), (names{"new", "answered899"}))
    << "another device may not know what the user has said";
}

TEST_F(conversation_endpoints_test, listed_a_group_that_the_user_had_left) {
  for (int i = 1'000; i < 2'200; ++i) {
    has("g" + std::to_string(i), {"a"});
    if (i != 1'001 && i != 1'600 && i != 2'100)
      node.left.insert({channel_type::group, "g" + std::to_string(i)});
  }
  EXPECT_EQ(ids(sync()), (names{"g2100", "g1600", "g1001"}));
  EXPECT_EQ(ids(sync(R"(,"page":2,"page_size":1)")), names{"g1600"});
  auto all = post("/conversation/channels", R"({"uid":"u"})");
  EXPECT_EQ(ids(nlohmann::json::parse(all.body)),
            (names{"g1001", "g1600", "g2100"}));
}

TEST_F(conversation_endpoints_test, checks_only_the_chats_that_it_can_return) {
  for (int i = 1'999; i >= 1'000; --i)
    has("g" + std::to_string(i), {"a"});
  EXPECT_EQ(sync(R"(,"page":1,"page_size":20)").size(), 20U);
  EXPECT_EQ(node.access_checks, 2 * 20U) << "before and after their rows";
}

TEST_F(conversation_endpoints_test, drops_a_chat_that_is_lost_during_the_read) {
  has("kept", {"a"});
  has("lost", {"a"});
  node.stored_in[{2, "lost"}].last_reaction = 1;
  // The reactions are read last, and can be from after the removal.
  node.intercept = [this](const look_up& x) {
    if (std::holds_alternative<fetch_reactions>(x.what))
      node.left.insert({2, "lost"});
    return false;
  };
  EXPECT_EQ(ids(sync()), names{"kept"});
  node.left.clear();
  const auto named = post("/conversation/syncByChannels",
                          R"({"uid":"u","channels":[)"
                          R"({"channel_id":"lost","channel_type":2},)"
                          R"({"channel_id":"kept","channel_type":2}]})");
  EXPECT_EQ(ids(nlohmann::json::parse(named.body)), names{"kept"});
}

TEST_F(conversation_endpoints_test, hid_what_followed_a_restore) {
  options.restored_at_ns = 1'700'000'000'000'000'000;
  has("g", {"a", "a", "a", "a"}, 2);
  auto seen = [this](const char* version) {
    auto list
      = sync(R"(,"last_msg_seqs":"g:2:4","version":)" + std::string{version});
    return !list.empty();
  };
  EXPECT_TRUE(seen("1699999999000000000")) << "3 is another one than it had";
  EXPECT_FALSE(seen("1700000001000000000"));
  EXPECT_FALSE(seen("0"));
}

TEST_F(conversation_endpoints_test, left_out_a_chat_whose_end_is_damaged) {
  has("g", {"a", "a"});
  auto& all = node.stored_in[{channel_type::group, "g"}];
  all.messages.pop_back();
  all.missing = {2};
  EXPECT_EQ(ids(sync(R"(,"only_unread":1)")), names{"g"});
}

TEST_F(conversation_endpoints_test, left_out_a_chat_of_one_damaged_message) {
  has("g", {"a"});
  auto& all = node.stored_in[{channel_type::group, "g"}];
  all.messages.clear();
  all.missing = {1};
  auto list = sync("");
  ASSERT_EQ(ids(list), names{"g"});
  EXPECT_EQ(list[0]["last_msg_seq"], 1);
  EXPECT_EQ(list[0]["unread"], 1);
  EXPECT_TRUE(list[0]["recents"].empty());
}

/// Removes the Base64 characters of each payload. Under the sanitizers, the
/// JSON parser needs 20 s for 64 MiB. Any other character still reaches it.
std::string without_payload_texts(const std::string& json) {
  const std::string key = R"("payload":")";
  const auto* base64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                       "0123456789+/=";
  std::string res;
  std::size_t from = 0;
  for (auto at = json.find(key); at != json.npos; at = json.find(key, from)) {
    at += key.size();
    res.append(json, from, at - from);
    from = at + std::strspn(json.c_str() + at, base64);
  }
  return res.append(json, from);
}

TEST_F(conversation_endpoints_test, left_chats_out_behind_large_messages) {
  for (int i = 0; i < 60; ++i)
    has("g" + std::to_string(i), {"a", "a"}, 0, 1'000'000 / 2);
  auto got = post("/conversation/sync", R"({"uid":"u","msg_count":2})");
  auto list = nlohmann::json::parse(without_payload_texts(got.body));
  ASSERT_EQ(list.size(), 60u);
  std::size_t bare = 0;
  for (auto& x : list) {
    EXPECT_EQ(x["unread"], 2);
    EXPECT_EQ(x["last_msg_seq"], 2);
    EXPECT_EQ(x["last_client_msg_no"], "2");
    bare += x["recents"].empty() ? 1 : 0;
  }
  EXPECT_GT(bare, 0u);
  EXPECT_LT(bare, 20u) << "64 MiB of messages are shown";
}

TEST_F(conversation_endpoints_test, shows_the_channels_that_are_asked_for) {
  for (int i = 1'000; i < 2'600; ++i)
    has("g" + std::to_string(i), {"a", "a"}, 1);
  auto got = post("/conversation/syncByChannels",
                  R"({"uid":"u","channels":[{"channel_id":"g2599",)"
                  R"("channel_type":2},{"channel_id":"none","channel_type":2},)"
                  R"({"channel_id":"g2599","channel_type":2}]})");
  auto list = nlohmann::json::parse(got.body);
  ASSERT_EQ(ids(list), (names{"g2599", "none", "g2599"})) << got.body;
  EXPECT_EQ(list[0]["unread"], 1);
  EXPECT_EQ(list[2]["unread"], 1);
  EXPECT_EQ(list[1]["recents"], nlohmann::json::array());
  EXPECT_EQ(node.conversations_read, 1U);
}

TEST_F(conversation_endpoints_test, searches_one_chat_without_reading_others) {
  jindou::test::edit(options.config)->search.on = true;
  for (int i = 1'000; i < 2'600; ++i)
    has("g" + std::to_string(i), {});
  const channel_key group{channel_type::group, "g1500"};
  const channel_key chat{channel_type::person, person_channel_id("u", "g1500")};
  node.conversations[command::conversation_kind::chat].push_back({chat});
  node.left.insert({channel_type::group, "g1501"});
  using keys = std::vector<channel_key>;
  const auto search = [&](const std::string& id, int type) {
    const nlohmann::json body{
      {"uid", "u"}, {"channel_id", id}, {"channel_type", type}};
    EXPECT_EQ(post("/plugins/wk.plugin.search/usersearch", body.dump()).status,
              200U);
    return std::exchange(node.searched, {});
  };
  EXPECT_EQ(search("g1500", 2), keys{group});
  EXPECT_EQ(search("g1500", 1), keys{chat});
  EXPECT_EQ(search(chat.id, 1), keys{chat});
  EXPECT_EQ(search("g1500", 0), (keys{chat, group}));
  EXPECT_EQ(search("g1501", 2), keys{}) << "the user has left it";
  EXPECT_EQ(search("unknown", 0), keys{});
  EXPECT_EQ(node.conversations_read, 6U);
}

TEST_F(conversation_endpoints_test, names_a_chat_that_is_left_during_the_call) {
  has("g", {"a"});
  chat_news news;
  auto removes = false;
  node.intercept = [&](look_up& x) {
    if (auto* positions = std::get_if<fetch_positions>(&x.what)) {
      positions->answer->answer(group_positions(positions->groups, 1));
    } else if (auto* terms = std::get_if<fetch_terms>(&x.what)) {
      terms->answer->answer(group_terms{});
    } else if (auto* marks = std::get_if<fetch_named_values>(&x.what)) {
      marks->answer->answer(std::vector<named_value>{});
    } else if (auto* left = std::get_if<fetch_left_chats>(&x.what)) {
      left->answer->answer(left_chats{});
    } else if (auto* all = std::get_if<fetch_chat_candidates>(&x.what)) {
      all->answer->answer(chat_candidates{node.conversations[0]});
    } else if (auto* chats = std::get_if<fetch_chat_news>(&x.what)) {
      chats->answer->answer(std::vector(chats->channels.size(), news));
      news.removal = removes;
    } else {
      return false;
    }
    return true;
  };
  const auto cursor
    = R"(,"cursor":)" + sync(R"(,"cursor":"")")["cursor"].dump();
  node.left.insert({channel_type::group, "g"});
  news.extras = true;
  EXPECT_EQ(ids(sync(cursor)["removed"]), names{}) << "an old removal";
  removes = true;
  EXPECT_EQ(ids(sync(cursor)["removed"]), names{"g"});
  listener.reset();
}

TEST_F(conversation_endpoints_test, names_all_channels) {
  for (int i = 1'000; i < 2'600; ++i)
    has("g" + std::to_string(i), {});
  auto got = post("/conversation/channels", R"({"uid":"u"})");
  EXPECT_EQ(nlohmann::json::parse(got.body).size(), 1'600u);
}

TEST_F(conversation_endpoints_test, says_when_the_store_cannot_be_read) {
  node.fetch_error = errc::corrupt;
  EXPECT_EQ(post("/conversation/sync", R"({"uid":"u","msg_count":1})").status,
            400u);
}
