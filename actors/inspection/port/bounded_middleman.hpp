#pragma once

#include <caf/actor_system.hpp>
#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/network/scribe_impl.hpp>

#include <atomic>
#include <memory>

/// Subclasses of CAF's network layer that add limits for message size and
/// number of connections.
namespace jindou::actors::inspection {

/// If a peer announces a larger message, its connection is closed before any
/// memory is allocated for the message.
constexpr std::size_t announced_bytes_max = 1 << 20;

/// The maximum number of open connections. Further connections are closed
/// immediately.
constexpr int connections_max = 256;

/// One TCP connection (a "scribe" in CAF) that enforces `announced_bytes_max`
/// and `connections_max`.
class bounded_scribe : public caf::io::network::scribe_impl {
public:
  bounded_scribe(caf::io::network::default_multiplexer& from,
                 caf::io::network::native_socket fd,
                 std::shared_ptr<std::atomic<int>> count);
  ~bounded_scribe() override;

  void configure_read(caf::io::receive_policy::config x) override;
  bool consume(caf::execution_unit* unit, const void* bytes,
               std::size_t size) override;

private:
  std::shared_ptr<std::atomic<int>> count_;
};

class bounded_multiplexer : public caf::io::network::default_multiplexer {
public:
  using default_multiplexer::default_multiplexer;

  caf::io::scribe_ptr new_scribe(caf::io::network::native_socket fd) override;

private:
  std::shared_ptr<std::atomic<int>> count_
    = std::make_shared<std::atomic<int>>(0);
};

/// A broker for CAF's network protocol (BASP) that keeps no state for
/// disconnected peers. CAF's own broker keeps one actor for each peer that has
/// ever connected.
class forgetful_broker : public caf::io::basp_broker {
public:
  using basp_broker::basp_broker;

  void learned_new_node_directly(const caf::node_id& node,
                                 bool was_indirectly_before) override;
};

/// A CAF module that replaces `caf::io::middleman` and limits message size and
/// number of connections.
class bounded_middleman : public caf::io::middleman {
public:
  explicit bounded_middleman(caf::actor_system& system);

  static caf::actor_system::module* make(caf::actor_system& system,
                                         caf::detail::type_list<>);

  caf::io::network::multiplexer& backend() override;
  void start() override;

private:
  bounded_multiplexer backend_;
};

} // namespace jindou::actors::inspection
