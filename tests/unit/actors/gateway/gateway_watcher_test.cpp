#include "actors/gateway/slice_queue.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <list>

namespace jindou::test {
namespace {

class gateway_watcher_test : public gateway_fixture {
protected:
  static watched_frames message(std::uint32_t seq, std::size_t bytes) {
    const std::string payload(bytes, 'x');
    wire::recv_frame f;
    f.message_seq = seq;
    f.payload = payload;
    return {actors::encoded_frame(6, false, f),
            actors::encoded_frame(6, false, wire::event_frame{}), 0, 1};
  }

  /// Returns the number of the next RECV, or 0 for a notice.
  static std::uint32_t next_of(test_client& x) {
    const auto f = x.read();
    if (!f)
      throw std::runtime_error{"the connection is closed"};
    const auto* recv = std::get_if<wire::recv_frame>(&*f);
    return recv != nullptr ? recv->message_seq : 0;
  }
};

TEST_F(gateway_watcher_test, tells_a_slow_watcher_of_each_gap_and_keeps_it) {
  constexpr std::uint32_t last = 200;
  start();
  test_client client{server->tcp_address()};
  client.shrink();
  client.login("slow");
  const auto slow = session_of("slow");
  for (std::uint32_t seq = 1; seq <= last; ++seq)
    if (slow->offer(message(seq, 100'000)) == session::pushed::wake)
      slow->io().wake_watchers({slow});
  std::size_t gaps = 0;
  for (std::uint32_t before = 0; before != last;) {
    auto seq = next_of(client);
    if (seq == 0) {
      seq = next_of(client);
      ASSERT_GT(seq, before + 1);
      ++gaps;
    } else {
      ASSERT_EQ(seq, before + 1);
    }
    before = seq;
  }
  EXPECT_GT(gaps, 0U);
  EXPECT_GE(count(counter::watcher_skips), gaps);
  client.send(wire::ping_frame{});
  EXPECT_TRUE(client.read());
  EXPECT_EQ(count(counter::slow_readers_closed), 0U);
}

TEST_F(gateway_watcher_test, writes_all_slices_of_a_large_audience) {
  edit(options.config)->gateway.io_threads = 1;
  start();
  std::list<test_client> clients;
  std::vector<session_ptr> all;
  while (all.size() < 40) {
    const auto uid = std::to_string(all.size());
    clients.emplace_back(server->tcp_address()).login(uid);
    all.push_back(session_of(uid));
    all.back()->offer(message(1, 10));
    all.back()->offer(message(2, 10));
  }
  EXPECT_GT(all.back()->load().outbox_bytes, 0U);
  all.front()->io().wake_watchers(all);
  for (auto& x : clients) {
    EXPECT_EQ(next_of(x), 1U);
    EXPECT_EQ(next_of(x), 2U);
  }
}

TEST(slice_queue_test, lets_a_short_list_pass_a_long_one) {
  actors::slice_queue<int> aut;
  aut.add({1, 2, 3, 4, 5});
  aut.add({6});
  std::vector<int> got;
  while (!aut.empty())
    aut.take(2, got);
  EXPECT_EQ(got, (std::vector{1, 2, 6, 3, 4, 5}));
}

} // namespace
} // namespace jindou::test
