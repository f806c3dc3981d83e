#include "cluster/link/basp/network.hpp"

#include "cluster/link/basp/dialer.hpp"
#include "cluster/link/basp/transport_actor.hpp"
#include "messages/scheduling/thread_names.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>

#include <cstdint>
#include <utility>

namespace jindou::cluster::link {

/// The configuration of the network's actor system. CAF's heartbeats stay
/// disabled because they abort handshakes that are in progress. Links have
/// their own heartbeats.
class network_config : public caf::actor_system_config {
public:
  explicit network_config(const network_options& x) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    // The transport actor handles this many messages between two polls.
    set("scheduler.max-throughput", std::size_t{64});
    // Decode messages on the thread that reads them.
    set("middleman.workers", std::size_t{0});
    set("middleman.max-consecutive-reads", std::size_t{1});
    set("middleman.attach-utility-actors", true);
    // The identifier does not include the cluster id. The link handshake
    // compares cluster ids instead, so that both nodes can report a mismatch.
    set("middleman.app-identifiers", std::vector<std::string>{"jindou/link"});
    load<caf::io::middleman>();
    scheduling::name_caf_threads(*this, "link");
    choose_system_id(x.listener.node);
  }

private:
  /// CAF derives the id of an actor system from the machine, the process id,
  /// and a one-byte count of the ids that the process has generated. All three
  /// can be equal in two containers, and CAF would then reject the connection.
  /// So this function generates unused ids until the count depends on the node
  /// id. Counts below 16 are left to release 0.2.0, which uses the position in
  /// `cluster.members`.
  void choose_system_id(node_id node) const {
    using id_data = caf::node_id::default_data;
    for (int i = 0; i <= UINT8_MAX; ++i) {
      const auto id = id_data::local(*this);
      if (static_cast<const id_data&>(*id).host_id().back() == 15 + node % 240)
        return;
    }
  }
};

struct network::inner {
  explicit inner(const network_options& x) : config(x), system(config) {
    system.middleman().backend().post(
      [] { scheduling::name_this_thread("link-network"); });
  }

  network_config config;
  caf::actor_system system;
  caf::actor transport;
};

result<std::unique_ptr<network>, std::string>
network::open(network_options options) {
  auto listener = listen_at(options.listener);
  if (!listener && !listener.error().address_missing)
    return listener.error().text;
  if (!listener)
    options.on_listen_delay(listener.error().text);
  return std::unique_ptr<network>{
    new network{std::move(options), listener ? *listener : -1}};
}

network::network(network_options options, int listener)
    : inner_(std::make_unique<inner>(options)) {
  caf::actor_config where{&inner_->system.middleman().backend()};
  inner_->transport
    = inner_->system.spawn_class<transport_actor, caf::no_spawn_options>(
      where, std::move(options), listener);
}

network::~network() {
  close();
}

void network::close() {
  if (!inner_->transport)
    return;
  caf::scoped_actor self{inner_->system};
  self->send_exit(inner_->transport, caf::exit_reason::user_shutdown);
  self->wait_for(inner_->transport);
  inner_->transport = nullptr;
}

} // namespace jindou::cluster::link
