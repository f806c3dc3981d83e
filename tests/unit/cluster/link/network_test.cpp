#include "cluster/link/basp/dialer.hpp"
#include "cluster/link/basp/network.hpp"
#include "cluster/link/frame.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/network/native_socket.hpp>
#include <caf/logger.hpp>
#include <gtest/gtest.h>

#include <condition_variable>
#include <mutex>
#include <unistd.h>

namespace jindou::cluster::link {
namespace {

/// Runs two peer transports on real sockets. Each side saves the kinds of the
/// records that it receives.
class network_test : public testing::Test {
protected:
  struct end {
    std::shared_ptr<transport_port> port = std::make_shared<transport_port>();
    peer::link_state state;
    std::vector<int> kinds;
    /// The list that the node has committed, and the last one from a peer.
    member_list_ptr list, learned;
    std::function<void()> on_batch = [] {};
    std::unique_ptr<network> net;
  };

  network_test() {
    auto fd = *listen_at(first);
    first.port = *caf::io::network::local_port_of_fd(fd);
    ::close(fd);
    start(a, first);
    start(b, second);
  }

  void start(end& x, const peer::address& at) {
    auto on_link = [this, &x](const peer::link_state& now) {
      std::lock_guard guard{mutex};
      x.state = now;
      changed.notify_all();
    };
    auto on_batch = [this, &x](const peer::batch& got) {
      std::lock_guard guard{mutex};
      x.on_batch();
      for (auto& one : got.records)
        x.kinds.push_back(one.body.size() == large.size() ? one.kind : -1);
      changed.notify_all();
    };
    x.port->subscribe(peer::service::raft, {on_link, on_batch});
    auto make_handshake = [this, &x](node_id) {
      std::lock_guard guard{mutex};
      handshake res;
      res.list = x.list;
      return res;
    };
    auto on_list = [this, &x](const member_list_ptr& list) {
      std::lock_guard guard{mutex};
      x.learned = list;
      changed.notify_all();
    };
    auto fail = [](const std::string& why) { FAIL() << why; };
    x.net = *network::open({at,
                            {first, second},
                            x.port,
                            make_handshake,
                            [](const handshake&) {},
                            on_list,
                            fail,
                            [] { return nullptr; },
                            fail,
                            fail});
  }

  bool comes_true(const std::function<bool()>& condition) {
    std::unique_lock guard{mutex};
    return changed.wait_for(guard, std::chrono::seconds{60}, condition);
  }

  peer::address first{1, "localhost", 0}, second{2, "localhost", 0};
  shared_bytes large = share(std::string(1 << 20, 'x'));
  std::mutex mutex;
  std::condition_variable changed;
  end a, b;
};

TEST_F(network_test, carries_more_than_a_socket_or_a_window_holds_in_order) {
  ASSERT_TRUE(comes_true([this] { return b.state.up; }));
  std::vector<int> sent;
  for (auto in : {peer::lane::control, peer::lane::bulk}) {
    peer::batch all{1, 1};
    for (std::uint8_t i = 0; i < 12; ++i) {
      all.records.push_back({i, in, large});
      sent.push_back(i);
    }
    b.port->sender()({all});
  }
  EXPECT_TRUE(comes_true([&] { return a.kinds == sent; }));
}

TEST_F(network_test, writes_the_last_batch_before_it_closes) {
  ASSERT_TRUE(comes_true([this] { return b.state.up; }));
  peer::batch last{1, 1};
  last.records.push_back({7, peer::lane::control, share(std::string{"bye"})});
  b.port->sender()({last});
  b.net = nullptr;
  EXPECT_TRUE(
    comes_true([this] { return a.kinds.size() == 1 && !a.state.up; }));
}

TEST_F(network_test, releases_a_system_in_which_a_receiver_has_spawned) {
  caf::actor_system_config without_threads;
  without_threads.set("scheduler.policy", caf::atom("testing"));
  caf::actor_system of_node{without_threads};
  caf::logger::set_current_actor_system(nullptr);
  const auto holders = of_node.logger().get_reference_count();
  a.on_batch = [&of_node] { of_node.spawn<caf::lazy_init>([] {}); };
  ASSERT_TRUE(comes_true([this] { return b.state.up; }));
  peer::batch one{1, 1};
  one.records.push_back({7, peer::lane::control, share(std::string{"hi"})});
  b.port->sender()({one});
  EXPECT_TRUE(comes_true([this] { return !a.kinds.empty(); }));
  a.net->close();
  EXPECT_EQ(of_node.logger().get_reference_count(), holders);
  a.net = nullptr; // After a failure, `of_node` would wait for its thread.
}

TEST_F(network_test, dials_again_when_the_other_node_is_back) {
  ASSERT_TRUE(comes_true([this] { return b.state.up; }));
  EXPECT_FALSE(listen_at(first).error().address_missing);
  a.net = nullptr;
  ASSERT_TRUE(comes_true([this] { return !b.state.up; }));
  start(a, first);
  EXPECT_TRUE(comes_true([this] { return b.state.up && b.state.epoch == 2; }));
}

TEST_F(network_test, sends_the_new_list_to_a_node_that_it_has_dropped) {
  ASSERT_TRUE(comes_true([this] { return a.state.up && b.state.up; }));
  {
    std::lock_guard guard{mutex};
    a.list = std::make_shared<const member_list>(member_list{2, "", {{first}}});
  }
  EXPECT_TRUE(comes_true([this] { return b.learned && !b.state.up; }));
}

} // namespace
} // namespace jindou::cluster::link
