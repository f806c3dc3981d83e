#include "actors/gateway/close_waves.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <list>

namespace jindou::test {
namespace {

using namespace std::chrono_literals;
using actors::close_waves;

TEST(close_waves_test, needs_one_wave_for_few_clients_or_no_time) {
  EXPECT_EQ(close_waves(0, 3s).count(), 1U);
  EXPECT_EQ(close_waves(100, 3s).count(), 1U);
  EXPECT_EQ(close_waves(101, 3s).count(), 2U);
  EXPECT_EQ(close_waves(5'000, 99ms).count(), 1U);
  EXPECT_EQ(close_waves(5'000, -1s).count(), 1U);
}

TEST(close_waves_test, spreads_many_clients_evenly_over_the_time) {
  std::size_t clients = 100'000;
  auto left = close_waves{clients, 3s}.count();
  EXPECT_EQ(left, 31U);
  for (; left > 0; --left) {
    auto wave = close_waves::share_of(clients, left);
    EXPECT_TRUE(wave == 3'225 || wave == 3'226) << wave;
    clients -= wave;
  }
  EXPECT_EQ(clients, 0U);
}

class gateway_waves_test : public gateway_fixture {
protected:
  void log_in(std::size_t n) {
    edit(options.config)->gateway.io_threads = 1;
    start();
    for (std::size_t i = 0; i < n; ++i)
      clients.emplace_back(server->tcp_address()).login(std::to_string(i));
  }

  /// Sends a SEND on each connection, and drops the clients that get no
  /// SENDACK. Returns how many remain.
  std::size_t count_served() {
    clients.remove_if([](test_client& x) {
      x.send(send_of(1));
      return !x.read();
    });
    return clients.size();
  }

  std::list<test_client> clients;
};

TEST_F(gateway_waves_test, serves_each_client_until_its_wave) {
  log_in(210);
  std::vector<std::size_t> served;
  server->close_in_waves(1h, [&] {
    // A new login passes the I/O thread behind the previous wave.
    test_client{server->tcp_address()}.login("probe");
    served.push_back(count_served());
    return true;
  });
  EXPECT_EQ(served, (std::vector<std::size_t>{210, 140}));
  for (auto& x : clients)
    EXPECT_EQ(x.read_all(), "");
}

TEST_F(gateway_waves_test, closes_all_at_once_if_the_node_cannot_serve) {
  log_in(210);
  auto asked = 0;
  server->close_in_waves(1h, [&] { return ++asked == 0; });
  EXPECT_EQ(asked, 1);
  for (auto& x : clients)
    EXPECT_EQ(x.read_all(), "");
}

TEST_F(gateway_waves_test, acknowledges_every_send_that_was_read) {
  edit(options.config)->gateway.session_window = 2;
  user_delivery_ptr held;
  on_batch = [&](const user_delivery_ptr& x) {
    if (std::holds_alternative<wire::send_frame>(x->content.events.at(0))
        && !held)
      held = x;
    else
      answer(x);
  };
  log_in(1);
  byte_vector sends;
  for (std::uint32_t seq = 1; seq <= 7; ++seq)
    sends = sends + bytes_of(send_of(seq));
  clients.front().send(sends);
  wait_until([&] { return batches.size() == 2; });
  test_client silent{server->tcp_address()};
  server->close_in_waves(1h, [] { return true; });
  EXPECT_EQ(silent.read_all(), "") << "the wave has passed";
  answer(held);
  for (std::uint32_t seq = 1; seq <= 7; ++seq) {
    auto ack = clients.front().read();
    ASSERT_TRUE(ack) << seq;
    EXPECT_EQ(std::get<wire::sendack_frame>(*ack).client_seq, seq);
  }
  EXPECT_FALSE(clients.front().read());
}

TEST_F(gateway_waves_test, sends_going_away_to_a_websocket) {
  start();
  test_client client{server->ws_address()};
  client.upgrade();
  client.login("wukong");
  server->close_in_waves(1h, [] { return true; });
  EXPECT_EQ(client.read_message().second, "\x03\xe9");
}

} // namespace
} // namespace jindou::test
