#pragma once

#include <caf/actor_system.hpp>
#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/network/scribe_impl.hpp>

#include <atomic>
#include <memory>

/// CAF's network, with the bounds that it lacks.
namespace jindou::actors::inspection {

/// A connection whose peer announces more than this is closed before anything
/// is allocated for it.
constexpr std::size_t announced_bytes_max = 1 << 20;

/// Connections at once; one more is closed.
constexpr int connections_max = 256;

/// One connection.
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

/// Keeps nothing of a peer that has gone; CAF's own keeps an actor for each.
class forgetful_broker : public caf::io::basp_broker {
public:
  using basp_broker::basp_broker;

  void learned_new_node_directly(const caf::node_id& node,
                                 bool was_indirectly_before) override;
};

/// The module to load instead of CAF's middleman.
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
