#include "messages/raft/cluster.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <optional>

namespace jindou::actors::http::test {
namespace {

using group_lists = std::vector<std::vector<group_id>>;

/// Tests when the HTTP API of a cluster member waits at a barrier: to catch up
/// before a read, or until a write is visible on all nodes. The barrier
/// function is a fake.
class call_barriers_test : public http_fixture {
protected:
  call_barriers_test() {
    node.serve(options);
    map->barrier = [this](const barrier_ptr& x) { on_barrier(*x); };
  }

  void on_barrier(const barrier& x) {
    std::lock_guard guard{node.mx};
    barriers += x.in_force ? " visible " : "caught up ";
    barriers += std::to_string(node.channels.size() + node.users.size());
    asked.push_back(x.groups);
    auto fails
      = failing == x.in_force || std::ranges::count(x.groups, leaderless) > 0;
    x.answer->answer(fails ? errc::unavailable : result<void>{});
  }

  group_id group_of(std::uint8_t type, std::string_view id) const {
    return map->group_of_hash(hash_of_channel(type, id));
  }

  /// Lists the conversations of the user "a", who has one in the group "g".
  response sync_conversations() {
    node.conversations[command::conversation_kind::chat] = {{{2, "g"}}};
    return post("/conversation/sync", R"({"uid":"a","msg_count":1})");
  }

  ~call_barriers_test() override {
    listener = nullptr;
  }

  response read_history() {
    return post(
      "/channel/messagesync",
      R"({"login_uid":"a","channel_id":"g","channel_type":2,"limit":1})");
  }

  response deny() {
    return post("/channel/blacklist_add",
                R"({"channel_id":"g","channel_type":2,"uids":["a"]})");
  }

  fake_node node;
  /// A text log of the barriers (waits for replication) that the API requested.
  /// Each has the number of requests that channel and user actors had received
  /// before it.
  std::string barriers;
  std::optional<bool> failing;
  std::shared_ptr<slot_map> map = node.map;
  /// The groups of each barrier.
  group_lists asked;
  std::optional<group_id> leaderless;
};

TEST_F(call_barriers_test, a_read_catches_up_first) {
  map->cache_validity->publish(0, 0, false);
  read_history();
  EXPECT_EQ(barriers, "caught up 0");
  EXPECT_EQ(asked, group_lists{{group_of(2, "g")}});
  EXPECT_EQ(node.channels.size(), 1u);
}

TEST_F(call_barriers_test, only_the_first_read_catches_up_for_the_epoch) {
  read_history();
  EXPECT_NE(read_history().head.find("Epoch: 0"), std::string::npos);
  EXPECT_EQ(asked, (group_lists{{0}, {group_of(2, "g")}, {group_of(2, "g")}}));
}

TEST_F(call_barriers_test, a_node_that_lags_in_group_0_sends_no_epoch) {
  leaderless = 0;
  auto got = read_history();
  EXPECT_EQ(got.status, 200u);
  EXPECT_EQ(got.head.find("Epoch"), std::string::npos);
}

TEST_F(call_barriers_test, a_list_is_visible_on_all_nodes_before_its_200) {
  EXPECT_EQ(deny().status, 200u);
  EXPECT_EQ(barriers, "caught up 0 visible 1");
}

TEST_F(call_barriers_test, a_token_is_visible_on_all_nodes_before_its_200) {
  EXPECT_EQ(post("/user/token", R"({"uid":"a","token":"t"})").status, 200u);
  EXPECT_EQ(barriers, "caught up 0 visible 1");
}

TEST_F(call_barriers_test, a_change_waits_only_for_the_group_that_it_changes) {
  deny();
  post("/user/token", R"({"uid":"a","token":"t"})");
  auto channel = group_of(2, "g");
  auto user = map->group_of_hash(hash_of_user("a"));
  EXPECT_EQ(asked,
            (group_lists{{channel}, {channel}, {group_of(1, "a")}, {user}}));
}

TEST_F(call_barriers_test, a_leaderless_group_fails_no_other_conversations) {
  leaderless = group_of(2, "other");
  EXPECT_EQ(sync_conversations().status, 200u);
  EXPECT_EQ(asked.back(), std::vector{group_of(2, "g")});
}

TEST_F(call_barriers_test, a_list_never_shows_a_stale_conversation) {
  leaderless = group_of(2, "g");
  map->cache_validity->publish(*leaderless, 0, false);
  EXPECT_EQ(sync_conversations().body,
            R"({"msg":"unavailable","status":400,"outcome":"not_done"})");
  EXPECT_EQ(node.longest_look, 0u);
}

TEST_F(call_barriers_test, the_channels_of_a_list_need_no_second_round_trip) {
  map->cache_validity->publish(0, 0, false); // No barrier for the epoch.
  EXPECT_EQ(sync_conversations().status, 200u);
  EXPECT_EQ(node.longest_look, 1u);
  ASSERT_EQ(asked.size(), 2u) << "both begin before the first read";
  EXPECT_EQ(asked[1], std::vector{map->group_of_hash(hash_of_user("a"))});
}

TEST_F(call_barriers_test, a_node_that_cannot_catch_up_changes_nothing) {
  failing = false;
  EXPECT_EQ(deny().body,
            R"({"msg":"unavailable","status":400,"outcome":"not_done"})");
  EXPECT_TRUE(node.channels.empty());
}

TEST_F(call_barriers_test, a_failed_barrier_after_a_write_returns_unknown) {
  failing = true;
  EXPECT_EQ(deny().body,
            R"({"msg":"unknown","status":400,"outcome":"unknown"})");
}

TEST_F(call_barriers_test, messages_health_and_routes_wait_for_none) {
  for (auto path : {"/health", "/readyz", "/metrics", "/route"})
    EXPECT_EQ(get(path).status, 200u) << path;
  auto sent = post("/message/send",
                   R"({"channel_id":"g","channel_type":2,"payload":"eA=="})");
  EXPECT_EQ(sent.status, 200u);
  EXPECT_EQ(barriers, "");
}

} // namespace
} // namespace jindou::actors::http::test
