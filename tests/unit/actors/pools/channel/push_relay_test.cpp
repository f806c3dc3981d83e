#include "actors/pools/channel/delivery/push_items.hpp"
#include "actors/pools/channel/delivery/push_relay.hpp"
#include "actors/pools/channel/intake/sender_order.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

/// Tests the relay that forwards pushes to other nodes. Its output is fed back
/// into the same relay. The first character of a uid is the id of the node on
/// which the user is online.
class push_relay_test : public testing::Test {
protected:
  using names = std::vector<std::string>;
  using nodes = std::vector<node_id>;

  push_relay_test() {
    for (auto node : {2U, 3U})
      aut.on_link({node, 5, true, 1, {}, {true, true, true, true}});
  }

  /// Sends a push and returns the nodes to which the relay sent a record.
  nodes send(const channel_key& to, const names& receivers = {},
             const std::string& payload = "hello") {
    command::append_message message;
    message.flags = command::append_flags::sync_once;
    message.payload = payload;
    byte_vector bytes;
    EXPECT_EQ(command::encode(message, bytes), errc::none);
    remote_push x{to, std::make_shared<push_content>(), nullptr, 7};
    x.content->channel = to;
    x.content->channel_id = "as sent";
    add_item(*x.content, {shared_bytes{bytes}, message, seq, 4});
    if (!receivers.empty())
      x.receivers = std::make_shared<const names>(receivers);
    sent.clear();
    aut.send(x);
    nodes res;
    res.reserve(sent.size());
    for (auto& one : sent) {
      res.push_back(one.node);
      aut.on_batch(one);
    }
    return res;
  }

  /// Asks for a confirmation. The result is true once the relay has replied.
  std::shared_ptr<bool> confirm() {
    auto res = std::make_shared<bool>(false);
    sent.clear();
    aut.confirm({2, "g"},
                make_reply<void>([res](const auto&) { *res = true; }));
    return res;
  }

  const remote_push& got(std::size_t i) const {
    return std::get<remote_push>(delivered.at(i)->content);
  }

  std::uint64_t dropped() const {
    return stats->value(counter::remote_pushes_dropped);
  }

  metrics_ptr stats = std::make_shared<metrics>();
  std::int64_t now = 0;
  message_seq seq = 3;
  /// The node and the uid of each disconnect.
  names closed;
  std::vector<peer::batch> sent;
  std::vector<channel_delivery_ptr> delivered;
  push_relay aut{
    {[this](const auto& xs) { sent.push_back(xs.at(0)); },
     [](std::string_view uid) {
       return uid[0] == '1' ? nodes{} : nodes{uid[0] == '2' ? 2U : 3U};
     },
     [this](const auto& x) { delivered.push_back(x); }, stats,
     [this] { return now; }, 1 << 20,
     [this](node_id node, std::string_view uid) {
       closed.push_back(std::to_string(node) + ' ' + std::string{uid});
     }}};
};

TEST_F(push_relay_test, sends_a_group_message_unchanged_to_all_nodes) {
  EXPECT_EQ(send({2, "g"}), (nodes{2, 3}));
  EXPECT_EQ(sent.at(0).epoch, 5u);
  EXPECT_EQ(got(0).channel, (channel_key{2, "g"}));
  EXPECT_EQ(got(0).after, 7u);
  EXPECT_EQ(got(0).content->channel_id, "as sent");
  auto& item = got(0).content->items.at(0);
  EXPECT_EQ(item.stored.body.payload, "hello");
  EXPECT_EQ(item.stored.time, 4u);
  EXPECT_EQ(item.mark->seq, 3u);
}

TEST_F(push_relay_test, sends_a_chat_only_to_the_nodes_of_its_two_users) {
  EXPECT_EQ(send({1, "1a@1b"}), nodes{});
  EXPECT_EQ(send({1, "3a@3b____cmd"}), nodes{3});
}

TEST_F(push_relay_test, sends_each_node_its_receivers_without_duplicates) {
  EXPECT_EQ(send({8, "t"}, {"3a", "1b", "2c", "3d", "3a"}), (nodes{2, 3}));
  EXPECT_EQ(*got(0).receivers, names{"2c"});
  EXPECT_EQ(*got(1).receivers, (names{"3a", "3d"}));
}

TEST_F(push_relay_test, sends_a_long_list_in_pieces) {
  names all(300, std::string(1'000, '2'));
  for (std::size_t i = 0; i < all.size(); ++i)
    all[i] += std::to_string(i);
  EXPECT_EQ(send({8, "t"}, all), (nodes{2, 2}));
  EXPECT_EQ(got(0).receivers->size() + got(1).receivers->size(), all.size());
}

TEST_F(push_relay_test, sends_nothing_without_a_link_or_credit) {
  aut.on_link({2, 5, false});
  aut.on_link({3, 5, true, 1, {}, {true, true, false, true}});
  EXPECT_EQ(send({2, "g"}), nodes{});
  EXPECT_EQ(dropped(), 1u);
}

TEST_F(push_relay_test, drops_received_pushes_above_the_size_limit) {
  std::string large(600'000, 'x');
  send({2, "g"}, {}, large);
  ASSERT_EQ(delivered.size(), 1u);
  EXPECT_EQ(dropped(), 1u);
  delivered[0]->answer(errc::none);
  send({2, "g"}, {}, large);
  EXPECT_EQ(delivered.size(), 2u);
}

TEST_F(push_relay_test, disconnects_the_receivers_of_a_dropped_stored_push) {
  aut.on_link({2, 5, true, 1, {}, {true, true, false, true}});
  send({8, "t"}, {"2a", "3b"});
  EXPECT_EQ(closed, names{"2 2a"});
  delivered.at(0)->answer(errc::busy);
  send({8, "t"}, {"3c"}, std::string(600'000, 'x'));
  send({8, "t"}, {"3d"}, std::string(600'000, 'x'));
  EXPECT_EQ(closed, (names{"2 2a", "0 3b", "0 3d"}));
  seq = 0;
  send({8, "t"}, {"2e"});
  EXPECT_EQ(closed.size(), 3U) << "a noPersist message cannot be synced";
  EXPECT_EQ(stats->value(counter::deliveries_lost), 4U);
}

TEST_F(push_relay_test, disconnects_who_missed_a_stored_push_on_a_broken_link) {
  send({8, "t"}, {"2early"});
  now += push_relay::in_transit_ms + 1;
  send({8, "t"}, {"2transit"});
  aut.on_link({2, 5, false});
  send({8, "t"}, {"1unknown"});
  EXPECT_EQ(closed, names{});
  aut.on_link({2, 6, true});
  aut.on_link({2, 6, true, 1, {}, {true, true, true, true}});
  EXPECT_EQ(closed, (names{"2 2transit", "2 1unknown"}));
}

TEST_F(push_relay_test, drops_a_push_that_is_truncated_at_any_byte) {
  send({8, "t"}, {"2a"});
  auto whole = sent.at(0).records.at(0).body;
  for (std::size_t n = 0; n < whole.size(); ++n) {
    sent[0].records[0].body = whole.window(0, n);
    aut.on_batch(sent[0]);
  }
  EXPECT_EQ(dropped(), whole.size());
}

TEST_F(push_relay_test, confirms_when_the_channel_actor_has_answered) {
  aut.on_link({3, 5, false});
  auto done = confirm();
  aut.on_batch(peer::batch{sent.at(0)});
  EXPECT_EQ(got(0).channel, (channel_key{2, "g"}));
  EXPECT_EQ(sent.size(), 1u);
  delivered[0]->answer(errc::none);
  EXPECT_FALSE(*done);
  aut.on_batch(sent.at(1));
  EXPECT_TRUE(*done);
}

TEST_F(push_relay_test, stops_waiting_for_a_node_whose_link_is_down) {
  aut.on_link({3, 5, false});
  auto done = confirm();
  aut.on_link({2, 5, true, 1, {}, {true, true, true, true}});
  EXPECT_FALSE(*done);
  aut.on_link({2, 5, false});
  EXPECT_TRUE(*done);
}

TEST_F(push_relay_test, does_not_ask_a_slow_node_for_a_while) {
  aut.on_link({3, 5, false});
  confirm();
  now += order_wait_max.count();
  EXPECT_TRUE(*confirm());
  now += push_relay::slow_node_pause_ms;
  EXPECT_FALSE(*confirm());
}

} // namespace
} // namespace jindou::actors
