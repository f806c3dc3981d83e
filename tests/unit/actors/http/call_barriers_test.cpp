#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <optional>

namespace jindou::actors::http::test {
namespace {

/// Tests when the HTTP API of a cluster member waits at a barrier: to catch up
/// before a read, or until a write is visible on all nodes. The barrier
/// function is a fake.
class call_barriers_test : public http_fixture {
protected:
  call_barriers_test() {
    options.node = node.functions();
    options.node.barrier = [this](bool after_write, const reply_ptr<void>& to) {
      std::lock_guard guard{node.mx};
      barriers += after_write ? " visible " : "caught up ";
      barriers += std::to_string(node.channels.size() + node.users.size());
      to->answer(failing == after_write ? errc::unavailable : result<void>{});
    };
  }

  ~call_barriers_test() override {
    listener = nullptr;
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
};

TEST_F(call_barriers_test, a_read_catches_up_first) {
  post("/channel/messagesync",
       R"({"login_uid":"a","channel_id":"g","channel_type":2,"limit":1})");
  EXPECT_EQ(barriers, "caught up 0");
  EXPECT_EQ(node.channels.size(), 1u);
}

TEST_F(call_barriers_test, a_list_is_visible_on_all_nodes_before_its_200) {
  EXPECT_EQ(deny().status, 200u);
  EXPECT_EQ(barriers, "caught up 0 visible 1");
}

TEST_F(call_barriers_test, a_token_is_visible_on_all_nodes_before_its_200) {
  EXPECT_EQ(post("/user/token", R"({"uid":"a","token":"t"})").status, 200u);
  EXPECT_EQ(barriers, "caught up 0 visible 1");
}

TEST_F(call_barriers_test, a_node_that_cannot_catch_up_changes_nothing) {
  failing = false;
  EXPECT_EQ(deny().body, R"({"msg":"unavailable","status":400})");
  EXPECT_TRUE(node.channels.empty());
}

TEST_F(call_barriers_test, a_failed_barrier_after_a_write_returns_unknown) {
  failing = true;
  EXPECT_EQ(deny().body, R"({"msg":"unknown","status":400})");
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
