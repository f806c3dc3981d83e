#include "actors/gateway/io_loop.hpp"
#include "actors/sessions/recv_memory.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/reason.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <deque>
#include <string>
#include <thread>

using namespace jindou;
using namespace jindou::test;
using namespace std::chrono_literals;

namespace {

shared_bytes large_recv() {
  std::string payload(100'000, 'x');
  wire::recv_frame recv;
  recv.payload = payload;
  return actors::encoded_frame(6, false, recv);
}

/// What waits for clients: bytes in their outboxes, RECVs without RECVACK.
class gateway_backlog_test : public gateway_fixture {
protected:
  /// Logs in a client whose socket takes little and that does not read.
  session_ptr log_in_deaf(test_client& client) {
    client.shrink();
    client.login("wukong");
    return session_of("wukong");
  }

  /// Pushes more than all sockets take. Shape: the outbox has room for it.
  static void back_up(const session_ptr& to) {
    auto block = large_recv();
    for (int i = 0; i < 300; ++i)
      ASSERT_NE(to->send(block, to), session::pushed::full);
  }
};

} // namespace

TEST_F(gateway_backlog_test, closes_on_a_slow_reader_without_a_disconnect) {
  // The limit is above the size of the kernel's socket buffers. Otherwise one
  // write could take the whole outbox, and no frame would be left to drop.
  test::edit(options.config)->gateway.outbox_bytes_max = 32 << 20;
  options.close_grace = patience; // the client reads on in time
  start();
  test_client client{server->tcp_address()};
  auto from = log_in_deaf(client);
  auto block = large_recv();
  std::size_t pushed = 0;
  auto last = session::pushed::wake;
  while (last == session::pushed::wake || last == session::pushed::queued) {
    last = from->send(block, from);
    ASSERT_LT(++pushed, 10'000u);
  }
  EXPECT_EQ(last, session::pushed::full);
  EXPECT_EQ(from->send(block, from), session::pushed::closed);
  std::size_t received = 0;
  while (auto f = client.read()) { // after a DISCONNECT it never came back
    ASSERT_TRUE(std::holds_alternative<wire::recv_frame>(*f));
    ++received;
  }
  EXPECT_LT(received, pushed - 5);  // what waited was dropped
  EXPECT_EQ(client.read_all(), ""); // and no frame was cut in two
  client.close();
  wait_until([this] { return closed_count == 1; });
  EXPECT_EQ(count(counter::slow_readers_closed), 1u);
}

TEST_F(gateway_backlog_test, takes_over_a_bound_of_what_waits_for_all) {
  options.close_grace = 30ms;
  test::edit(options.config)->gateway.outbox_bytes_max = 64 << 20;
  start();
  test::edit(options.config)->gateway.recv_bytes_max = 1'000'000;
  test_client deaf{server->tcp_address()};
  auto slow = log_in_deaf(deaf);
  auto block = large_recv();
  ASSERT_NO_FATAL_FAILURE(back_up(slow));
  test_client client{server->tcp_address()};
  client.login("quick");
  auto quick = session_of("quick");
  auto all = actors::recv_memory::make(1'000'001);
  auto small = actors::encoded_frame(6, false, wire::recv_frame{});
  EXPECT_EQ(slow->send(small, slow), session::pushed::full);
  wait_until([this] { return closed_count == 1; });
  while (quick->send(small, quick) != session::pushed::wake)
    std::this_thread::yield(); // until nothing waits for it
  EXPECT_TRUE(client.read()) << "who reads what is short stays";
  for (message_id id : {1U, 2U})
    quick->remember({id, shared_bytes{byte_vector(1)}, 1, 60'000, 0});
  EXPECT_FALSE(quick->acknowledge(1)) << "was forgotten for the newer one";
  EXPECT_TRUE(quick->acknowledge(2));
  EXPECT_EQ(quick->send(block, quick), session::pushed::full);
  wait_until([this] { return closed_count == 2; });
}

TEST_F(gateway_backlog_test, pushes_nothing_again_that_still_waits) {
  test::edit(options.config)->gateway.outbox_bytes_max = 64 << 20;
  start();
  test_client deaf{server->tcp_address()};
  auto slow = log_in_deaf(deaf);
  slow->remember({7, {}, 1'000, 0, 0});
  while (slow->take_due(1'000, 2'000, 5).empty())
    std::this_thread::yield(); // the CONNACK may still count as waiting
  ASSERT_NO_FATAL_FAILURE(back_up(slow));
  EXPECT_TRUE(slow->take_due(2'000, 3'000, 5).empty());
}

TEST_F(gateway_backlog_test,
       forgets_acknowledged_recvs_though_its_user_is_full) {
  on_batch = [this](const user_delivery_ptr& x) {
    if (std::holds_alternative<connect_request>(x->content.events.front()))
      answer(x);
    else
      x->answer(errc::busy);
  };
  start();
  test_client client{server->tcp_address()};
  client.login("wukong");
  auto session = session_of("wukong");
  session->remember({7, {}, 1'000, 0, 0});
  wire::recvack_frame ack;
  ack.flags.sync_once = true; // one for the user
  ack.message_id = 7;
  client.send(ack);
  client.send(wire::ping_frame{});
  EXPECT_TRUE(client.read()); // answered behind it
  EXPECT_FALSE(session->acknowledge(7));
}

TEST_F(gateway_backlog_test, a_kicked_slow_reader_gets_its_last_words) {
  test::edit(options.config)->gateway.outbox_bytes_max
    = 64 << 20; // more than all sockets take
  options.close_grace = patience;
  start();
  test_client client{server->tcp_address()};
  auto from = log_in_deaf(client);
  auto block = large_recv();
  ASSERT_NO_FATAL_FAILURE(back_up(from));
  from->close(wire::reason::connect_kick, "login in other device", 1h);
  std::size_t pushed = 0;
  while (from->send(block, from) != session::pushed::full)
    ASSERT_LT(++pushed, 10'000u);
  auto kicked = false;
  while (!kicked) { // else it would come back and kick the other device
    auto f = client.read();
    ASSERT_TRUE(f);
    kicked = std::holds_alternative<wire::disconnect_frame>(*f);
  }
  client.close();
  wait_until([this] { return closed_count == 1; });
}

TEST_F(gateway_backlog_test, cuts_off_a_reader_that_never_reads) {
  test::edit(options.config)->gateway.outbox_bytes_max = 1 << 20;
  options.close_grace = 30ms;
  start();
  test_client client{server->tcp_address()};
  auto from = log_in_deaf(client);
  shared_bytes block{byte_vector(100'000)};
  while (from->send(block, from) != session::pushed::closed)
    continue;
  wait_until([this] { return closed_count == 1; });
}

TEST_F(gateway_backlog_test, resumes_writing_when_the_client_reads_on) {
  test::edit(options.config)->gateway.outbox_bytes_max = 64 << 20;
  start();
  test_client client{server->tcp_address()};
  auto from = log_in_deaf(client);
  constexpr std::uint32_t n = 300; // 30 MB: more than both sockets hold
  std::string payload(100'000, 'x');
  for (std::uint32_t i = 1; i <= n; ++i) {
    wire::recv_frame f;
    f.message_seq = i;
    f.payload = payload;
    ASSERT_NE(from->send(actors::encoded_frame(6, false, f), from),
              session::pushed::full);
  }
  for (std::uint32_t i = 1; i <= n; ++i) {
    auto f = client.read();
    ASSERT_TRUE(f);
    EXPECT_EQ(std::get<wire::recv_frame>(*f).message_seq, i);
  }
}

TEST_F(gateway_backlog_test, writes_every_slice_of_a_push_to_many_sessions) {
  start();
  std::deque<test_client> clients;
  std::vector<session_ptr> receivers;
  for (int i = 0; i < 100; ++i) {
    auto uid = "u" + std::to_string(i);
    clients.emplace_back(server->tcp_address()).login(uid);
    receivers.push_back(session_of(uid));
  }
  auto& loop = static_cast<actors::io_loop&>(receivers.front()->io());
  // No slice is written while this task runs.
  loop.poller().post([this, &loop, receivers] {
    auto frame = actors::encoded_frame(6, false, wire::recv_frame{});
    for (auto& x : receivers)
      x->append(frame, {});
    options.senders->here_ms = INT64_MAX; // Others keep sending.
    loop.wake(receivers);
    for (auto& x : receivers)
      EXPECT_EQ(x->append(frame, {}), session::pushed::wake)
        << "a small push would have to wait for the slice";
    loop.wake(receivers);
  });
  for (auto& x : clients)
    ASSERT_TRUE(x.read() && x.read());
}
