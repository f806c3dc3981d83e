// Removes the chats that a client of release 0.4.0 could start with a NUL or
// with invalid UTF-8 in the id.

#include "messages/basics/channel_id.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"
#include "tests/unit/node/small_node.hpp"
#include "tests/unit/node/whole_node.hpp"

#include <nlohmann/json.hpp>

#include <optional>
#include <sstream>
#include <string>

namespace jindou::test {

namespace {

class misnamed_chats_test : public actors::http::test::http_fixture {
protected:
  /// Ann has a chat with Ben, and five chats that the node rejects today.
  misnamed_chats_test() {
    using namespace std::string_literals;
    {
      small_node old{folder_.path()};
      for (const auto& id : {"ann|\0"s, "ann|\xff"s, "ann|\xfe"s})
        store_chat(old, {channel_type::customer_service, id});
      for (const auto& peer : {"ben"s, "x\0"s, "x\xff"s})
        store_chat(old, {channel_type::person, person_channel_id("ann", peer)});
    }
    auto chosen = whole_node::small(folder_.path());
    chosen.http.manager_token_on = false;
    node_.emplace(chosen);
    const auto ports = (**node_).ports();
    // The port of the HTTP API is the first word without an address.
    std::istringstream words{ports};
    for (std::string x; port_ == 0 && words >> x;)
      if (x.find(':') == std::string::npos)
        port_ = static_cast<std::uint16_t>(std::stoi(x));
  }

  nlohmann::json call(std::string_view path, const nlohmann::json& body) const {
    actors::http::test::raw_client client{port_};
    client.write(text("POST", path, body.dump()));
    const auto got = client.read();
    EXPECT_EQ(got.status, 200U) << got.body;
    return nlohmann::json::parse(got.body);
  }

  nlohmann::json chats() const {
    return call("/conversation/sync", {{"uid", "ann"}, {"msg_count", 1}});
  }

  /// Calls `path` with each id that Ann's list shows, except that of Ben.
  void expect_removal(std::string_view path, const char* user_field) const {
    const auto before = chats();
    ASSERT_EQ(before.size(), 6U);
    for (const auto& x : before)
      if (x["channel_id"] != "ben")
        call(path, {{user_field, "ann"},
                    {"channel_id", x["channel_id"]},
                    {"channel_type", x["channel_type"]}});
    const auto after = chats();
    ASSERT_EQ(after.size(), 1U) << after.dump();
    EXPECT_EQ(after[0]["channel_id"], "ben");
  }

private:
  void store_chat(small_node& to, const channel_key& channel) {
    const auto sent = message(++last_id_, channel, "mal", "n", "rude");
    EXPECT_TRUE(to.propose(channel, {sent}).get());
    const auto group = initial_group_of(slot_of(hash_of_user("ann")), 4);
    EXPECT_TRUE(to.put(group, command::conversation_put{"ann", channel}));
  }

  temp_folder folder_;
  std::optional<whole_node> node_;
  std::uint16_t port_ = 0;
  std::uint64_t last_id_ = 0;
};

} // namespace

TEST_F(misnamed_chats_test, lets_the_user_delete_them) {
  expect_removal("/conversations/delete", "uid");
}

TEST_F(misnamed_chats_test, lets_the_operator_purge_them) {
  expect_removal("/channel/purge", "login_uid");
}

} // namespace jindou::test
